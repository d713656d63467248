// The draft that the setup fills. It is found by its name, so the setup resumes in any browser and
// never touches a draft made in the editors.
import { put } from '@/api/client'
import { locale } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import { draftsApi } from '../catalog/api'
import type { Values } from '../catalog/types'
import { useWorkingDraft } from '../catalog/workingDraft'
import { offeredLanguages } from '../wording/offeredLanguages'
import en from './en'
import zh from './zh'

export type Operator = Pick<Values['network'], 'name' | 'currency' | 'zone' | 'country' | 'preset'>
export type DraftStep = 'operator' | 'timetable' | 'review'

const operatorOf = ({ name, currency, zone, country, preset }: Operator): Operator => ({ name, currency, zone, country, preset })
const createDraft = () => useWorkingDraft().create(locale.value === 'zh' ? zh.title : en.title)

// Makes it the working draft, and returns the first step that is still open.
export async function resumeSetup(signal: AbortSignal): Promise<DraftStep> {
  const draft = useWorkingDraft()
  const found = (await draftsApi.list(signal)).find(({ name, state }) => [zh.title, en.title].includes(name) && state !== 'activated')
  draft.choose(found)
  if (!found) return 'operator'
  // An upload resumes at its report.
  if (found.feed || found.state === 'importing') return 'timetable'
  if ((await draft.get('network', undefined, signal)).edit === null) return 'operator'
  return (await draft.list('services', { limit: 1 }, signal)).total > 0 ? 'review' : 'timetable'
}

export async function saveOperator(operator: Operator) {
  const draft = useWorkingDraft()
  if (!draft.current) await createDraft()
  const { etag, url } = await draft.get('network')
  await draft.save('network', undefined, { ...operatorOf(operator), url }, etag)
}

// The shop's languages follow the country, unless only one of the country and the setup is in Chinese.
export async function saveDefaultLanguage(): Promise<void> {
  if (offeredLanguages().join() !== 'zh,en' || !useAccessStore().may('setLanguages')) return
  const { country } = await useWorkingDraft().get('network')
  const speaksChinese = new Intl.Locale(`und-${country ?? 'CN'}`).maximize().language === 'zh'
  if (speaksChinese !== (locale.value === 'zh')) await put('/admin/languages', { body: { languages: speaksChinese ? ['en', 'zh'] : ['zh', 'en'] } })
}

// The server's number of decimals, because browsers differ from ISO 4217 for some currencies.
export async function draftCurrency(signal: AbortSignal) {
  const { currency = 'XXX', currency_exponent: exponent } = await useWorkingDraft().get('fare-settings', undefined, signal)
  return { currency, exponent }
}

// Drops the line or the feed, and keeps the operator.
export async function clearTimetable() {
  const draft = useWorkingDraft()
  const operator = await draft.get('network')
  await draftsApi.remove(await draft.ensure())
  await createDraft()
  await saveOperator(operator)
}

// A feed brings a network of its own, which conflicts with the edit made before it. Its times and
// fares only make sense in its own zone and currency, so those win.
export async function mergeOperatorWithFeed() {
  const draft = useWorkingDraft()
  const chosen = await draft.get('network')
  if (chosen.edit === null) return
  await draftsApi.discard(await draft.ensure(), { collection: 'network', key: '' })
  const [feed, fares] = await Promise.all([draft.get('network'), draft.get('fare-settings')])
  await saveOperator({ name: chosen.name, country: chosen.country, preset: chosen.preset, zone: feed.zone, currency: fares.assumed ? chosen.currency : feed.currency })
}
