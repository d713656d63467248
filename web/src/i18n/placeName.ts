import { language } from './index'
import type { Language } from './languages'
import { translationOf } from './translations'

type Place = { name: string; name_en?: string } | undefined

const nonLatinLetter = /(?!\p{Script=Latin})\p{Letter}/u

// The name of a station or city in a language. Places that an earlier release stored in
// the browser have no English name. Without a translation, other languages get the local name, unless it is in another script.
export function placeNameIn(place: Place, reader: Language): string {
  const local = place?.name ?? ''
  const isEnglish = reader === 'en' || (reader !== 'zh' && nonLatinLetter.test(local))
  return translationOf(place?.name_en || local, reader) ?? ((isEnglish && place?.name_en) || local)
}

export const placeName = (place: Place): string => placeNameIn(place, language.value)
