import type { Schemas } from '@/api/types'
import { operatorInChina } from '@/i18n'

export type PassengerText = Schemas['PassengerText']

const folded = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').replaceAll('’', "'").toLowerCase()
const modeOf = (key: string): string | undefined => /_(rail|bus|ferry)(_one|_other)?$/.exec(key)?.[1]

// The texts with all these words, whatever their case and accents. Variants for other modes, or for China elsewhere, are left out unless they are reworded.
export function findTexts(texts: readonly PassengerText[], search: string, modes: readonly string[]): PassengerText[] {
  const words = folded(search).split(/\s+/)
  return texts.filter(({ key, original, text }) => {
    const mode = modeOf(key)
    const isUnused = mode ? !modes.includes(mode) : key.endsWith('_china') && !operatorInChina.value
    if (isUnused && text === undefined) return false
    const content = folded(`${key} ${original} ${text ?? ''}`)
    return words.every((word) => content.includes(word))
  })
}
