import { get, post, put, remove } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'
import type { ListPage } from '@/console/composables/useList'

export type Notice = Schemas['AgencyNotices']['notices'][number]
export type Preferences = Schemas['AgencyNoticePreferences']
export type Announcement = Schemas['AgencyAnnouncement']

export async function listNotices(query: Query<'/agency/notices'>, signal: AbortSignal): Promise<ListPage<Notice> & { unread: number }> {
  const { notices, next, unread } = await get('/agency/notices', { query, signal })
  return { rows: notices, next, unread }
}
export const markRead = (which: Schemas['AgencyNoticesRead']) => post('/agency/notices/read', { body: which })

export const getPreferences = (signal: AbortSignal) => get('/agency/notice-preferences', { signal })
export const setPreferences = (kinds: Schemas['AgencyNoticePreferenceChanges']['kinds']) => put('/agency/notice-preferences', { body: { kinds } })

export async function listAnnouncements(before: string, signal: AbortSignal): Promise<ListPage<Announcement>> {
  const page = await get('/admin/agency/announcements', { query: { before }, signal })
  return { rows: page.announcements, next: page.next }
}
export const publishAnnouncement = (draft: Schemas['AgencyAnnouncementDraft']) => post('/admin/agency/announcements', { body: draft })
export const withdrawAnnouncement = (id: string) => remove('/admin/agency/announcements/{id}', { path: { id } })
