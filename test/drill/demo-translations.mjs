// The coach demo's translations, and the check that a German reads none of its English or Chinese texts.
import { readFileSync } from 'node:fs'

const wordingFile = new URL('../../demo/coach/texts/wording.json', import.meta.url)
const german = Object.entries(JSON.parse(readFileSync(wordingFile, 'utf8')).translations).map(([source, { de }]) => ({ source, text: de }))
// The built-in names that the demo uses, too.
const english = [...german.filter(({ source, text }) => source !== text).map(({ source }) => source), 'Adult', 'Child', 'Seat']

/** For a server that has only the demo's timetable. @param {(method: string, path: string, body: object) => Promise<unknown>} api of staff */
export async function addGermanTranslations(api) {
  for (const translation of german) await api('PUT', '/admin/translations/de', translation)
}

/** What is in another language. @param {string} text */
export function notGerman(text) {
  const words = ` ${text.replace(/[^\p{L}\d]+/gu, ' ')} `
  return [...(text.match(/\p{Script=Han}+/gu) ?? []), ...english.filter((each) => words.includes(` ${each.replace(/[^\p{L}\d]+/gu, ' ').trim()} `))]
}
