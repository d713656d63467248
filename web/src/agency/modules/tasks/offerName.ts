import { nameOf } from '@/i18n/serverTexts'

// The name of a fare or an extra in a result, in the reader's language.
export const offerName = ({ name, name_en }: { name?: unknown; name_en?: unknown }): string => nameOf({ name: String(name ?? ''), name_en: String(name_en ?? '') })
