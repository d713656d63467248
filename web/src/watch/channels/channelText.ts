// The shop has the texts for channel kinds and their settings, except for what only the watch client offers.
import { i18n } from '@/i18n'

export function channelText(group: 'kind' | 'hint' | 'setting', name: string): string {
  const { t, te } = i18n.global
  const key = [`w.channels.${group}.${name}`, `notification.${group}.${name}`].find((each) => te(each))
  return key ? t(key) : name
}
