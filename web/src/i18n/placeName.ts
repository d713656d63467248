import { locale } from './index'

// The name of a station or city in the chosen language. Places that an earlier release stored in
// the browser have no English name.
export function placeName(place: { name: string; name_en?: string } | undefined): string {
  return (locale.value === 'en' && place?.name_en) || (place?.name ?? '')
}
