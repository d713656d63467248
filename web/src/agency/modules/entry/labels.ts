// Names of the codes in task parameters.
import { i18n } from '@/i18n'

const codes = {
  classes: ['O', 'M', '9', 'D', '4', '3', '2', '1', '6', 'F', 'Y', 'W'],
  trainTypes: ['G', 'D', 'C', 'Z', 'T', 'K', '0'],
  idTypes: ['NI', 'PP', 'ID'],
  passengerTypes: ['ADT', 'CHD', 'INF'],
  railTypes: ['ADULT', 'CHILD', 'STUDENT', 'DISABLED', 'INF'],
  genders: ['M', 'F'],
}
type CodeList = keyof typeof codes

// A task that came through the API may have a code that is not listed; it stands for itself.
export const labelOf = (list: CodeList, code: string): string => (codes[list].includes(code) ? i18n.global.t(`a.entry.${list}.${code}`) : code)

export const choices = (list: CodeList, ...current: string[]): { value: string; text: string }[] =>
  [...new Set([...codes[list], ...current])].filter(Boolean).map((value) => ({ value, text: labelOf(list, value) }))
