<script setup lang="ts">
import { computed, nextTick, reactive, watch } from 'vue'
import { useRouter } from 'vue-router'
import { Circle, CircleCheck } from '@lucide/vue'
import { get } from '@/api/client'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import LanguageChoice from '../wording/LanguageChoice.vue'
import type { Connections, Section } from './api'
import BackupList from './BackupList.vue'
import OffsiteState from './OffsiteState.vue'
import SectionCard from './SectionCard.vue'
import SectionForm from './SectionForm.vue'
import TestModeSection from './TestModeSection.vue'

type Step = Connections['checklist'][number]['name'] | 'offsite'

// The steps that are done on another page.
const pages = { timetable: '/setup', fares: '/catalog/fares', second_factor: '/staff/two-step', tax: '/settings#tax-rates', tax_distances: '/settings#tax-rates', seller_address: '/settings#seller-address', terms: '/shop/pages/terms' }
const isElsewhere = (step: Step): step is keyof typeof pages => step in pages

const router = useRouter()
const access = useAccessStore()
const store = useSettingsStore()
const connections = useResource((signal) => get('/admin/connections', { signal }))
const opened = reactive<Partial<Record<Section['name'], boolean>>>({})
const missing = computed(() => connections.data?.checklist.filter(({ done }) => !done).map(({ name }) => name) ?? [])

function sectionFor(step: Exclude<Step, keyof typeof pages>): Section['name'] {
  const withTestKeys = connections.data?.sections.find(({ warnings }) => warnings.includes('test_keys'))?.name
  if (step === 'payments') return withTestKeys ?? (store.settings?.currency === 'CNY' ? 'alipay' : 'stripe')
  if (step === 'test_mode') return withTestKeys ?? 'sandbox'
  return step === 'https' ? 'site' : step
}

async function goTo(step: Step): Promise<void> {
  if (isElsewhere(step)) return void (await router.push(pages[step]))
  opened[sectionFor(step)] = true
  await nextTick()
  const card = document.querySelector(`[data-section=${sectionFor(step)}]`)
  card?.querySelector('button')?.focus()
  card?.scrollIntoView()
}

function show(next: Connections): void {
  connections.data = next
  // Not loaded again, because a follower would answer with the old settings for a few seconds.
  const isActive = (section: Section['name']): boolean => next.sections.some(({ name, active }) => name === section && active)
  const replaced = next.sections.some(({ copy }) => copy?.standby)
  store.settings &&= { ...store.settings, test_mode: missing.value.includes('test_mode'), sends_email: isActive('mail'), sends_sms: isActive('sms'), replaced }
}

watch(missing, (steps) => {
  for (const step of steps) if (!isElsewhere(step) && step !== 'test_mode') opened[sectionFor(step)] = true
  if (store.settings?.replaced || store.settings?.missing_sales) void goTo('offsite')
}, { once: true })
</script>

<template>
  <ConsolePage :description="$t('c.goLive.description')" class="max-w-5xl">
    <AsyncContent v-slot="{ data }" :of="connections">
      <PageSection :heading="$t('c.goLive.checklist')" :description="$t('c.goLive.progress', { done: data.checklist.length - missing.length, all: data.checklist.length })">
        <ul class="grid gap-x-8 gap-y-3 sm:grid-cols-2">
          <li v-for="{ name, done } in data.checklist" :key="name" class="flex gap-2" :data-step="name" :data-done="done">
            <component :is="done ? CircleCheck : Circle" class="mt-0.5 size-5 shrink-0" :class="done ? 'text-rail' : 'text-muted'" aria-hidden="true" />
            <p v-if="done">{{ $t(`c.goLive.steps.${name}.title`) }} <span class="sr-only">{{ $t('c.goLive.done') }}</span></p>
            <div v-else>
              <button type="button" class="text-start font-medium text-rail underline" @click="goTo(name)">{{ $t(`c.goLive.steps.${name}.title`) }}</button>
              <p class="text-sm text-muted">{{ $t(`c.goLive.steps.${name}.missing`) }}</p>
            </div>
          </li>
        </ul>
      </PageSection>
      <TestModeSection v-if="access.may('listTestSales')" :is-test="missing.includes('test_mode')" />
      <SectionCard v-for="section in data.sections" :key="section.name" v-model:open="opened[section.name]" :section="section">
        <p v-if="section.name === 'site' && section.overridden_by" class="font-mono wrap-anywhere">{{ data.site }}</p>
        <OffsiteState v-if="section.copy && opened[section.name]" :copy="section.copy" :is-on="section.stored || !!section.overridden_by" @outdated="connections.reload" @changed="show" />
        <SectionForm :section="section" @changed="show" />
        <BackupList v-if="section.name === 'backups' && access.may('listBackups')" :section="section" @finished="connections.reload" />
      </SectionCard>
      <PageSection v-if="access.may('setLanguages')" :heading="$t('c.wording.languages')"><LanguageChoice /></PageSection>
    </AsyncContent>
  </ConsolePage>
</template>
