<script setup lang="ts">
// One office with its terminals. Its administrators also edit it and see who may use it.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { confirmAction } from '@/console/composables/confirm'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DetailList from '@/console/ui/DetailList.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useBranches } from '../../shared/branches'
import { listOffices, listOwnOffices, putOffice, type Office, type OwnOffice } from './api'
import OfficeDialog from './OfficeDialog.vue'
import OfficeGrants from './OfficeGrants.vue'
import OfficePnrs from './OfficePnrs.vue'
import OfficeStatus from './OfficeStatus.vue'
import OfficeTerminals from './OfficeTerminals.vue'

const { t } = useI18n()
const branches = useBranches()
const route = useRoute()
const access = useAccessStore()
const format = useFormat()

const number = computed(() => String(route.params['id']).toUpperCase())

// An administrator may also have been granted an office of another part, and sees that one as a user.
async function load(signal: AbortSignal): Promise<{ managed?: Office; own?: OwnOffice }> {
  const isIt = ({ office }: { office: string }): boolean => office === number.value
  const managed = access.may('listOffices') ? (await listOffices(signal)).find(isIt) : undefined
  return managed ? { managed } : { own: (await listOwnOffices(signal)).find(isIt) }
}

const found = useResource(load, { watch: number })
const managed = computed(() => found.data?.managed)
const office = computed(() => managed.value ?? found.data?.own)
const isEditing = ref(false)

const details = computed(() => {
  const own = found.data?.own
  return [
    { label: t('a.offices.name'), value: office.value?.name },
    { label: t('a.offices.kind'), value: office.value && t(`a.ui.kinds.${office.value.kind}`) },
    { label: t('a.offices.station'), value: office.value?.station || undefined },
    { label: t('a.offices.buyer'), value: managed.value?.buyer || undefined },
    { label: t('a.offices.scope'), value: managed.value && branches.nameOf(managed.value.scope) },
    { label: t('a.offices.contact'), value: managed.value?.contact || undefined },
    { label: t('a.offices.until'), value: own && (own.until ? format.dateTime(own.until) : t('a.offices.noEnd')) },
  ]
})

function setOpen(open: boolean): Promise<boolean> {
  const change = open ? 'reopen' : 'close'
  return confirmAction({
    heading: t(`a.offices.${change}.heading`, { office: number.value }),
    text: t(`a.offices.${change}.text`),
    action: t(`a.offices.${change}.action`),
    danger: !open,
    run: () => putOffice(number.value, { open }).then(found.reload),
  })
}

async function showSaved(): Promise<void> {
  await found.reload()
  isEditing.value = false
}
</script>

<template>
  <ConsolePage :heading="number" :back="{ to: '/offices', text: $t('a.offices.title') }">
    <template #tags><OfficeStatus v-if="managed" :open="managed.open" /></template>
    <template v-if="office" #actions>
      <LinkButton :to="{ path: '/tasks', query: { office: number } }">{{ $t('a.offices.tasks') }}</LinkButton>
      <template v-if="managed && access.may('putOffice')">
        <UiButton @click="isEditing = true">{{ $t('c.ui.edit') }}</UiButton>
        <UiButton @click="setOpen(!managed.open)">{{ $t(managed.open ? 'a.offices.close.action' : 'a.offices.reopen.action') }}</UiButton>
      </template>
    </template>
    <AsyncContent :of="found" :empty="!office" :empty-heading="$t('a.offices.notFound')" :empty-text="$t('a.offices.notFoundText')">
      <div class="card p-4"><DetailList :items="details" /></div>
      <OfficeGrants v-if="access.may('listOfficeUsers')" :key="`grants-${number}`" :office="number" :is-lent="!managed" />
      <OfficeTerminals :key="number" :office="number" :is-staff="managed !== undefined && access.may('listTerminals')" />
      <OfficePnrs v-if="managed && access.may('getPnrOwner')" :key="`pnrs-${number}`" :office="number" />
    </AsyncContent>
    <OfficeDialog v-if="isEditing" :office="managed" @saved="showSaved" @close="isEditing = false" />
  </ConsolePage>
</template>
