import { language } from './index'

const nonLatinLetter = /(?!\p{Script=Latin})\p{Letter}/u

// The name of a station or city in the chosen language. Places that an earlier release stored in
// the browser have no English name. Other languages get the local name, unless it is in another script.
export function placeName(place: { name: string; name_en?: string } | undefined): string {
  const local = place?.name ?? ''
  const isEnglish = language.value === 'en' || (language.value !== 'zh' && nonLatinLetter.test(local))
  return (isEnglish && place?.name_en) || local
}
