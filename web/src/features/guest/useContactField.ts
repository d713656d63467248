import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Problem } from '@/api/problem'
import { isPhoneNumber } from '@/features/account/accountRules'
import { useSettingsStore } from '@/stores/settings'
import { emailError } from './emailError'

export type ContactError = 'guest.emailMissing' | 'guest.emailInvalid' | 'sms.phoneMissing' | 'sms.phoneInvalid' | 'sms.contactMissing' | 'sms.contactInvalid' | 'sms.phoneNotReachable'

export const contactOf = (typed: string): { phone: string } | { email: string } => (isPhoneNumber(typed) ? { phone: typed } : { email: typed })

// A first check of a guest's email address or, where SMS is set up, mobile number.
export function contactError(typed: string): ContactError | undefined {
  const { sends_sms, sends_email } = useSettingsStore().settings ?? {}
  const asEmail = emailError(typed)
  if (!sends_sms) return asEmail && `guest.${asEmail}`
  if (isPhoneNumber(typed)) return undefined
  if (!sends_email) return typed.trim() ? 'sms.phoneInvalid' : 'sms.phoneMissing'
  return asEmail && (typed.trim() ? 'sms.contactInvalid' : 'sms.contactMissing')
}

// The server's refusal, if it is about that field.
export function contactRefusal(problem: Problem | undefined): ContactError | undefined {
  if (problem?.code === 'phone_not_reachable') return 'sms.phoneNotReachable'
  if (problem?.field === 'phone') return 'sms.phoneInvalid'
  return problem?.field === 'email' ? 'guest.emailInvalid' : undefined
}

// The attributes of that field. One field takes both, so that the form is no longer.
export function useContactField() {
  const { t } = useI18n()
  const store = useSettingsStore()
  return computed(() => {
    if (!store.settings?.sends_sms) return { type: 'email', autocomplete: 'email', label: t('guest.email') } as const
    if (!store.settings.sends_email) return { type: 'tel', autocomplete: 'tel', label: t('sms.phone') } as const
    return { type: 'text', autocomplete: store.settings.country === 'CN' ? 'tel' : 'email', label: t('sms.contact') } as const
  })
}
