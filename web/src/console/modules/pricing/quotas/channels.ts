import { useI18n } from 'vue-i18n'

export const salesChannels = ['web', 'counter', 'agency']

// An imported plan may name channels that the server does not have.
export function useChannelName() {
  const { t } = useI18n()
  return (channel: string) => (salesChannels.includes(channel) ? t(`c.pricing.option.channel.${channel}`) : channel)
}
