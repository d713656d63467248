import { get, post, put, remove } from '@/api/client'
import type { components } from '@/api/schema'
import type { ListPage } from '@/console/composables/useList'

type Schemas = components['schemas']
export type Notice = Schemas['AgencyNotices']['notices'][number]
export type Preferences = Schemas['AgencyNoticePreferences']
export type Announcement = Schemas['AgencyAnnouncement']

const announcements = '/admin/agency/announcements'

export async function listNotices(query: { unread?: string; before?: string; limit?: number }, signal: AbortSignal): Promise<ListPage<Notice> & { unread: number }> {
  const { notices, next, unread } = await get<Schemas['AgencyNotices']>('/agency/notices', query, signal)
  return { rows: notices, next, unread }
}
export const markRead = (which: Schemas['AgencyNoticesRead']): Promise<unknown> => post('/agency/notices/read', which)

export const getPreferences = (signal: AbortSignal): Promise<Preferences> => get('/agency/notice-preferences', undefined, signal)
export const setPreferences = (kinds: Schemas['AgencyNoticePreferenceChanges']['kinds']): Promise<Preferences> => put('/agency/notice-preferences', { kinds })

export async function listAnnouncements(before: string, signal: AbortSignal): Promise<ListPage<Announcement>> {
  const page = await get<Schemas['AgencyAnnouncements']>(announcements, { before }, signal)
  return { rows: page.announcements, next: page.next }
}
export const publishAnnouncement = (draft: Schemas['AgencyAnnouncementDraft']): Promise<Announcement> => post(announcements, draft)
export const withdrawAnnouncement = (id: string): Promise<undefined> => remove(`${announcements}/${id}`)
