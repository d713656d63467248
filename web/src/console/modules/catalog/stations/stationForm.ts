import { keyOf } from '../api'
import { parseTime, plainText, timeText } from '../stops/cells'
import type { Edit, Entity } from '../types'
import { useWorkingDraft } from '../workingDraft'

// A station's form also holds the two rows that other collections keep about it.

export interface StoredStation {
  station: Entity<'stations'>
  sale: Entity<'sale-times'> | undefined
  transfer: Entity<'transfer-times'> | undefined
  // The other stops of its place that have its name.
  namesakes: Entity<'stations'>[]
}

export async function loadStation(code: string, signal?: AbortSignal): Promise<StoredStation> {
  const draft = useWorkingDraft()
  const [station, sale, transfer] = await Promise.all([
    draft.get('stations', keyOf(code), signal),
    draft.find('sale-times', keyOf(code), signal),
    draft.find('transfer-times', keyOf(code, code), signal),
  ])
  const others = await Promise.all((station.place ?? []).map((other) => draft.find('stations', keyOf(other), signal)))
  return { station, sale, transfer, namesakes: others.filter((other): other is Entity<'stations'> => other?.name === station.name) }
}

export function stationValues({ station, sale, transfer }: Partial<StoredStation> = {}) {
  const text = (value: string | number | null | undefined) => String(value ?? '')
  return {
    code: text(station?.code),
    name: text(station?.name),
    name_en: text(station?.name_en),
    city: text(station?.city),
    address: text(station?.address),
    directions: text(station?.directions),
    pinyin: text(station?.pinyin),
    initials: text(station?.initials),
    other_names: (station?.other_names ?? []).join('\n'),
    zone: text(station?.zone),
    latitude: text(station?.latitude),
    longitude: text(station?.longitude),
    time: text(sale?.time),
    minutes: text(transfer?.minutes),
    renamesPlace: true,
  }
}

export type StationValues = ReturnType<typeof stationValues>

// Null for an empty field, and NaN for a text that is no number.
export const numberIn = (typed: string) => (typed.trim() === '' ? null : Number(plainText(typed).replace(/[,。]/, '.').replace('−', '-').replace('°', '')))

export function stationEdits(values: StationValues, stored: StoredStation | undefined): Edit[] {
  const { code: typedCode, time, minutes, renamesPlace, ...fields } = values
  const code = stored?.station.code ?? plainText(typedCode)
  const before = stationValues(stored)
  // Search terms that were made from the old name are made again from the new one.
  const wasDerived = fields.name !== before.name && before.pinyin === before.name.toLowerCase() && fields.pinyin === before.pinyin
  const value = {
    ...fields,
    ...(wasDerived && { pinyin: '', initials: '' }),
    other_names: fields.other_names.split('\n').map((name) => name.trim()).filter(Boolean),
    latitude: numberIn(fields.latitude),
    longitude: numberIn(fields.longitude),
  }
  const edits: Edit[] = [{ collection: 'stations', key: keyOf(code), value, etag: stored?.station.etag }]
  if (renamesPlace && fields.name !== before.name) {
    const { name, name_en, pinyin, initials } = value
    for (const other of stored?.namesakes ?? []) edits.push({ collection: 'stations', key: other.key, value: { ...other, name, name_en, pinyin, initials }, etag: other.etag })
  }
  if (time.trim() !== before.time) {
    const typed = parseTime(time)
    edits.push({ collection: 'sale-times', key: keyOf(code), value: typed ? { time: timeText(typed.seconds) } : null, etag: stored?.sale?.etag })
  }
  if (minutes.trim() !== before.minutes) {
    edits.push({ collection: 'transfer-times', key: keyOf(code, code), value: minutes.trim() ? { minutes: numberIn(minutes) } : null, etag: stored?.transfer?.etag })
  }
  return edits
}

export async function deleteStation({ code = '', key, etag }: Entity<'stations'>) {
  const { sale, transfer } = await loadStation(code)
  const edits: Edit[] = [{ collection: 'stations', key, value: null, etag }]
  if (sale) edits.unshift({ collection: 'sale-times', key: sale.key, value: null, etag: sale.etag })
  if (transfer) edits.unshift({ collection: 'transfer-times', key: transfer.key, value: null, etag: transfer.etag })
  await useWorkingDraft().apply(edits)
}
