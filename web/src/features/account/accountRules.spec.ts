import { expect, it } from 'vitest'
import { emailOk, passwordOk } from './accountRules'

it('counts a password in characters', () => {
  expect(passwordOk('口令太短')).toBe(false)
  expect(passwordOk('𠀀𠀀𠀀𠀀')).toBe(false)
  expect(passwordOk('这是八个字的口令')).toBe(true)
})

it('leaves an address with an at sign to the server, however it is typed', () => {
  expect(emailOk(' ｌｉｎａ＠example。org ')).toBe(true)
  expect(emailOk('example.org')).toBe(false)
})
