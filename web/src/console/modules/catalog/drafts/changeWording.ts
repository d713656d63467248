// The fields and values of a draft's entities in the words of their editors.
import { useI18n } from 'vue-i18n'
import { useFormat } from '../../../composables/useFormat'
import { parseLead } from '../../pricing/rules/leadTime'
import type { Setting, SettingValue } from '../../settings/api'
import { inLanguage, useValueText } from '../../settings/valueText'
import { weekdaysText } from '../days/days'
import type { DraftChange } from '../types'
import { stopTimes, type Wording } from './changeLines'

const editorLabels: Record<string, string> = {
  days_are: 'rules.daysAre', last_moment_from: 'rules.stationDeadlines', changed_tickets: 'rules.changedTickets', eight_day_stain_percent: 'rules.postponedFee',
  festival_stain_percent: 'rules.festivalFee', times: 'rules.times', when: 'rules.when', to_day: 'rules.toDay', after_departure: 'rules.afterDeparture',
  cheaper: 'rules.cheaper', boarding_station: 'rules.boardingStation', destination: 'rules.destination', stain_at_least: 'rules.postponed', pairs: 'rules.pairs',
  ends: 'rules.ends', rounding: 'roundingMode', step: 'roundingStep', seat: 'option.part.seat', fast: 'option.part.fast',
  air_conditioning: 'option.part.air_conditioning', sleeper: 'option.part.sleeper', fees: 'option.part.fees',
}

const options = (...groups: string[]) => groups.map((group) => `c.pricing.option.${group}.`)
// The prefixes of the message keys of a field's coded values.
const valueGroups: Record<string, string[]> = {
  collection: ['c.catalog.collections.'], mode: ['c.catalog.modes.', ...options('rounding')], preset: ['c.setup.preset.names.'], type: ['passenger.types.'], passenger_types: ['passenger.types.'],
  labels: options('labels'), berths: options('berths'), berth: options('berth'), numbering: options('numbering'), on: options('amount'), base: options('amount', 'feeBase'),
  days_are: options('daysAre'), changed_tickets: options('allowed'), when: options('when'), to_day: options('toDay'), times: options('times'),
  after_departure: options('afterDeparture'), boarding_station: options('station'), destination: options('station'), cheaper: options('cheaper'),
  policy: options('policy'), channel: options('channel'), channels: options('channel'), category: options('category'),
}

const amounts = ['amount', 'source_amount', 'minimum', 'difference_minimum', 'rounding_step', 'step', 'minor_per_1000_km']
const leadTimes = ['at_least', 'last_moment', 'destination_at_least', 'stain_at_least']
const stations = ['from', 'to', 'station', 'stations', 'ends', 'boards_at', 'part', 'place', 'between']

// `settings` describes the fields of the selling settings.
export function useChangeWording() {
  const { t, te } = useI18n()
  const format = useFormat()
  const settingText = useValueText()
  const firstText = (keys: string[]) => keys.filter((key) => te(key)).map((key) => t(key))[0]

  return ({ collection, station_names }: Pick<DraftChange, 'collection' | 'station_names'>, settings: Setting[] = []): Wording => {
    const settingOf = (name: string) => (collection === 'selling-settings' ? settings.find((each) => each.name === name) : undefined)

    function numberText(name: string, value: number, parent: string) {
      if (name === 'permille' || parent === 'load_permille') return format.percent(value / 1000)
      if (parent === 'parts') return collection === 'bands' ? format.money(value) : format.percent(value / 100)
      return amounts.includes(name) ? format.money(value) : undefined
    }

    function codeText(name: string, value: string) {
      const lead = leadTimes.includes(name) && parseLead(value)
      if (lead) return t(`c.pricing.rules.lead.${lead.unit}`, lead.count)
      if (name === 'weekdays') return weekdaysText([...value].map(Number))
      if (stations.includes(name)) return station_names[value]
      if (collection === 'products' && name === 'kind') return t(`c.pricing.products.${value}.title`)
      return firstText((valueGroups[name] ?? []).map((prefix) => prefix + value))
    }

    return {
      field(name, parent) {
        const setting = settingOf(name)
        if (setting) return inLanguage(setting.title)
        return firstText([`c.catalog.fieldsWithin.${parent}.${name}`, `c.catalog.fields.${name}`, `c.pricing.${editorLabels[name]}`]) ?? name.replace(/[-_]/g, ' ')
      },
      value(name, value, parent) {
        if (typeof value === 'boolean') return t(value ? 'c.ui.yes' : 'c.ui.no')
        if (settingOf(name)) return settingText(settingOf(name), value as SettingValue)
        if (typeof value === 'number') return numberText(name, value, parent)
        if (typeof value === 'string') return codeText(name, value)
        if (!Array.isArray(value)) return undefined
        if (name === 'weekdays') return weekdaysText(value as number[])
        return value.every((each) => typeof each === 'string') ? value.map((each) => codeText(name, each) ?? each).join(', ') : undefined
      },
      stop: (stop) =>
        [
          stopTimes(stop),
          typeof stop.distance_m === 'number' && `${stop.distance_m / 1000} km`,
          stop.boards === false && t('c.catalog.stops.noBoarding'),
          stop.alights === false && t('c.catalog.stops.noAlighting'),
        ].filter(Boolean).join(' · '),
    }
  }
}
