import { expect, it } from 'vitest'
import { commandsIn, riskOf } from './commands'

const risksIn = (text: string): unknown[] => commandsIn(text).map(riskOf)

it('finds commands that write however they are typed', () => {
  expect(risksIn('RTKQ7F3M^xepnr@KQ7F3M')).toEqual([undefined, 'cancel'])
  expect(risksIn('▶ ＸＥＰ１｜＠')).toEqual(['remove', 'end'])
  expect(risksIn('SD1O1|NM1张三|\\KI')).toEqual([undefined, undefined, 'end'])
  expect(risksIn('> >etdz:1\r\nSP1/2\nVT:1/861-1/KQ7F3M')).toEqual(['issue', 'split', 'refund'])
  expect(risksIn('TRFD:CN/KQ7F3M/d')).toEqual(['refund'])
})

it('lets the others pass', () => {
  expect(risksIn('AV:BJPSHH/25NOV|TRFD:CN/KQ7F3D|HELP:XEPNR|RMK ETDZ LATER|SD1O1').filter(Boolean)).toEqual([])
})
