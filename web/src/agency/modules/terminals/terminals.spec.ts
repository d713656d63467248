import { expect, it } from 'vitest'
import { enrolCommand } from './commands'
import { parsePids, pidsAtOnceMax } from './terminalText'

it.each([
  ['a1', ['A1']],
  ['Ａ１，a2、A3\r\nA1\t20871;', ['A1', 'A2', 'A3', '20871']],
  ['A08-A11', ['A08', 'A09', 'A10', 'A11']],
  ['pc9 ～ 10', ['PC9', 'PC10']],
  ['20871到20872', ['20871', '20872']],
  ['A1-B3 A3-A1 A-1', ['A1-B3', 'A3-A1', 'A-1']],
  [' ', []],
])('reads the PIDs in %j', (text, pids) => {
  expect(parsePids(text)).toEqual(pids)
})

it('does not spell out a huge range', () => {
  expect(parsePids('1-999999999')).toHaveLength(pidsAtOnceMax + 1)
})

it('writes a command that works for the address and the code', () => {
  expect(enrolCommand('rail', 'https://tickets.example.org', 'abc')).toBe('chepiao agent --server https://tickets.example.org --code abc')
  expect(enrolCommand('air', 'http://127.0.0.1:8080', '-abc')).toBe('python3 terminal.py --server http://127.0.0.1:8080 --code=-abc')
  expect(enrolCommand('air', 'http://192.168.1.5:8080', 'abc')).toBe('python3 terminal.py --server http://192.168.1.5:8080 --code abc --plain')
})
