<script setup lang="ts">
// The HTML of a search box for the company's website.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { get } from '@/api/client'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { loadLanguage } from '@/i18n/catalogLoader'
import { isLanguage, languages, type Language } from '@/i18n/languages'
import { placeNameIn } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiSelect from '@/ui/UiSelect.vue'
import { searchBoxHtml } from './searchBox'

const { t } = useI18n()
const access = useAccessStore()
const store = useSettingsStore()

const offered = computed(() => (store.settings?.languages ?? ['en']).filter(isLanguage))
const chosen = ref<Language>()
const language = computed({ get: () => chosen.value ?? offered.value[0] ?? 'en', set: (next) => (chosen.value = next) })

const box = useResource(async (signal) => {
  const locale = language.value
  // Staff may reach the console by an address that passengers cannot.
  const [connections, { stations }] = await Promise.all([
    access.may('listConnections') ? get('/admin/connections', { signal }) : undefined,
    get('/stations', { query: { limit: 50 }, signal }),
    loadLanguage(locale),
  ])
  const text = (key: string): string => t(key, {}, { locale })
  const site = connections?.checklist.some(({ name, done }) => name === 'site' && done) ? connections.site : location.origin
  const labels = {
    from: text('search.from'), to: text('search.to'), date: text('search.when.outward.date'), returnDate: text('search.when.inbound.date'),
    adults: text('party.adults'), children: text('party.ages'), submit: text('search.submit'),
  }
  return { site, html: searchBoxHtml({ site, labels, stations: stations.map((each) => placeNameIn(each, locale)).sort(), adultsMax: store.passengersMax }) }
}, { watch: () => [language.value, store.passengersMax].join() })
</script>

<template>
  <ConsolePage :description="t('c.shop.searchBox.description')" class="max-w-4xl">
    <UiSelect v-if="offered.length > 1" v-model="language" :label="t('c.shop.searchBox.language')" :options="offered.map((value) => ({ value, text: languages[value].name }))" class="max-w-xs" />
    <AsyncContent v-slot="{ data }" :of="box">
      <PageSection :heading="t('c.shop.searchBox.code')" :description="t('c.shop.searchBox.leadsTo', { site: data.site })">
        <CodeBlock :text="data.html" :label="t('c.shop.searchBox.code')" wrap />
      </PageSection>
    </AsyncContent>
  </ConsolePage>
</template>
