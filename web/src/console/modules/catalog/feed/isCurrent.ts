import { useSettingsStore } from '@/stores/settings'
import type { Entity } from '../types'

// False for a change to prices that have ended.
export const isCurrent = ({ until }: Entity<'own-changes'>): boolean => !until || until >= (useSettingsStore().settings?.today ?? '')
