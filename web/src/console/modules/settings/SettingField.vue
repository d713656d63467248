<script setup lang="ts">
// One setting, drawn from its description by the API.
import { computed, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import StatusTag from '@/console/ui/StatusTag.vue'
import { locale } from '@/i18n'
import { countryName, countryOptions } from '@/i18n/countries'
import { useSettingsStore } from '@/stores/settings'
import NumberInput from '../pricing/form/NumberInput.vue'
import SelectInput from '../pricing/form/SelectInput.vue'
import TextInput from '../pricing/form/TextInput.vue'
import CrossingList from './CrossingList.vue'
import StationCountryList from './StationCountryList.vue'
import TaxRateList from './TaxRateList.vue'
import type { BorderCrossing, Setting, SettingValue, StationCountry, TaxRate } from './api'
import { countriesWithoutRate } from './taxRules'
import { inLanguage, useValueText } from './valueText'

// `values`: those of the whole form, by name.
const { setting, values } = defineProps<{ setting: Setting; values: Record<string, SettingValue | undefined> }>()
const value = defineModel<SettingValue | undefined>({ required: true })

const { t } = useI18n()
const format = useFormat()
const valueText = useValueText()
const store = useSettingsStore()
const listId = useId()

const modelAs = <Value extends SettingValue>() => computed({ get: () => (value.value ?? undefined) as Value | undefined, set: (next) => (value.value = next) })
const number = modelAs<number>()
const text = modelAs<string>()
const rates = modelAs<TaxRate[]>()
const stationCountries = modelAs<StationCountry[]>()
const crossings = modelAs<BorderCrossing[]>()

const title = computed(() => inLanguage(setting.title))
const label = computed(() => (setting.unit ? t('c.settings.inUnit', { title: title.value, unit: t(`c.settings.unit.${setting.unit}`) }) : title.value))
const choices = computed(() => (setting.choices ?? []).map((choice) => ({ value: choice.value, text: inLanguage(choice.title) })))

// The browser knows the names of currencies and zones. The server decides which it accepts.
const suggestions = computed(() => {
  if (setting.type === 'zone') return Intl.supportedValuesOf('timeZone').map((code) => ({ code, name: undefined }))
  if (setting.type !== 'currency') return []
  const names = new Intl.DisplayNames(locale.value, { type: 'currency' })
  return Intl.supportedValuesOf('currency').map((code) => ({ code, name: names.of(code) }))
})

const facts = computed(() =>
  [
    setting.type === 'integer' && t('c.settings.bounds', { min: format.number(setting.min ?? 0), max: format.number(setting.max ?? 0) }),
    setting.default !== null && !Array.isArray(setting.default) && t('c.settings.default', { value: valueText(setting, setting.default) }),
  ].filter(Boolean).join(' · '),
)

const home = computed(() => String(values['seller-country'] ?? ''))
const untaxedCountries = computed(() => {
  if (setting.type !== 'tax_rates') return ''
  const codes = countriesWithoutRate(rates.value ?? [], (values['station-countries'] ?? []) as StationCountry[], (values['border-crossings'] ?? []) as BorderCrossing[], home.value)
  return codes.map((code) => countryName(code, locale.value)).join(', ')
})
</script>

<template>
  <div :id="setting.name" class="grid scroll-mt-20 gap-x-8 gap-y-1 py-3 first:pt-0 last:pb-0 md:grid-cols-[minmax(0,24rem)_minmax(0,1fr)]" :data-setting="setting.name">
    <NumberInput v-if="setting.type === 'integer'" v-model="number" :path="setting.name" :label="label" :min="setting.min" :max="setting.max" :placeholder="String(setting.default)" />
    <SelectInput v-else-if="setting.type === 'choice'" v-model="text" :path="setting.name" :label="label" :options="choices" />
    <SelectInput v-else-if="setting.type === 'country'" v-model="text" :path="setting.name" :label="label" :options="countryOptions(locale, text)" />
    <TaxRateList v-else-if="setting.type === 'tax_rates'" v-model="rates" :setting="setting" :label="label" :home="home" />
    <StationCountryList v-else-if="setting.type === 'station_countries'" v-model="stationCountries" :name="setting.name" :label="label" />
    <CrossingList v-else-if="setting.type === 'border_crossings'" v-model="crossings" :name="setting.name" :label="label" :home="home" />
    <div v-else>
      <TextInput v-model="text" :path="setting.name" :label="label" :list="suggestions.length ? listId : undefined" :required="['name', 'currency', 'zone'].includes(setting.name)" />
      <datalist v-if="suggestions.length" :id="listId">
        <option v-for="{ code, name } in suggestions" :key="code" :value="code">{{ name }}</option>
      </datalist>
    </div>
    <div class="space-y-1 text-sm md:pt-6">
      <p>{{ inLanguage(setting.help) }}</p>
      <p v-if="facts" class="text-muted">{{ facts }}</p>
      <p v-if="setting.name === 'guest-checkout' && value === 'on' && store.settings?.sends_email === false" class="text-warn">
        {{ $t('c.goLive.warnings.guests_need_mail') }}
        <RouterLink to="/go-live" class="underline">{{ $t('c.goLive.steps.mail.title') }}</RouterLink>
      </p>
      <p v-if="untaxedCountries" class="text-warn">{{ $t('c.settings.noRateFor', { countries: untaxedCountries }) }}</p>
      <p v-if="setting.services_lacking_km?.length" class="text-warn">
        {{ $t('c.settings.lackingKm', { services: setting.services_lacking_km.join(', ') }) }}
        <RouterLink to="/catalog/services" class="underline">{{ $t('c.settings.enterKm') }}</RouterLink>
      </p>
      <p v-if="setting.overridden_by" class="text-warn">
        <StatusTag tone="warn">{{ $t('c.settings.overridden') }}</StatusTag>
        {{ $t('c.settings.overriddenBy', { source: setting.overridden_by, value: valueText(setting, setting.effective) }) }}
      </p>
    </div>
  </div>
</template>
