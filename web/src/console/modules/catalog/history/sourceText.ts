import { i18n } from '@/i18n'
import type { Version } from '../types'

// Where a version came from.
export const sourceText = ({ source, restores }: Version) => i18n.global.t(`c.catalog.history.sources.${source}`, { number: restores })
