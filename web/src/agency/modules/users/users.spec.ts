import { expect, it } from 'vitest'
import type { Member } from './api'
import { needsApproval, reasonFor } from './rights'
import { cleanScope, isScope } from './typedText'

const member = (changes: Partial<Member>) => ({ status: 'active', account_disabled: false, granted: false, types: ['book_pnr'], operations: [], ...changes }) as Member

it.each([
  [{ operations: ['book_pnr'], granted: true }, 'granted', false],
  [{ operations: ['book_pnr'] }, 'byRole', false],
  [{ account_disabled: true, granted: true }, 'disabled', false],
  [{ status: 'waiting' }, 'waiting', true],
  [{ types: [], granted: true }, 'notSelected', false],
  [{}, 'noRole', true],
] as [Partial<Member>, string, boolean][])('explains %j as %s', (changes, reason, isPending) => {
  expect(reasonFor(member(changes), 'book_pnr')).toBe(reason)
  expect(needsApproval(member(changes))).toBe(isPending)
})

it('reads scopes as they are typed', () => {
  expect([' North/Beijing/ ', '／ｎｏｒｔｈ', '、north', ''].map(cleanScope)).toEqual(['/north/beijing', '/north', '/north', '/'])
  expect(['/', '/north/a-1', '/北京', '/a/b/c/d/e'].map(isScope)).toEqual([true, true, false, false])
})
