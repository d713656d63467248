<script setup lang="ts">
// Edits the tenders that staff accept. Render it with v-if.
import { nextTick, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { newKey } from '@/api/key'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import { toast } from '../../composables/toast'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import CheckField from '../../ui/CheckField.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { counterApi } from './api'

const ownTendersMax = 10
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const root = useTemplateRef('root')
const stored = useResource(counterApi.terms)
const takesCard = ref(false)
const own = ref<{ code: string; name: string }[]>([])
watch(() => stored.data?.tenders ?? [], (tenders) => {
  takesCard.value = tenders.some(({ code }) => code === 'card')
  own.value = tenders.filter(({ code }) => code !== 'cash' && code !== 'card').map(({ code, name }) => ({ code, name }))
})

// A random code never joins the figures of a tender that was removed.
async function add() {
  own.value.push({ code: `tender_${newKey().toLowerCase().replace(/\W/g, '').slice(-8)}`, name: '' })
  await nextTick()
  Array.from(root.value?.querySelectorAll('input') ?? []).at(-1)?.focus()
}

const { run, pending, problem } = useAsyncAction(async () => {
  own.value = own.value.filter(({ name }) => name.trim())
  await counterApi.setTenders({ tenders: [...(takesCard.value ? [{ code: 'card' }] : []), ...own.value] })
  toast(t('c.counter.tender.saved'))
  emit('close')
})
const isRefused = (row: number): boolean => problem.value?.field === `tenders[${row + Number(takesCard.value)}].name`
</script>

<template>
  <FormDialog :heading="$t('c.counter.tender.edit')" :action="$t('c.ui.save')" :disabled="!stored.data" :pending="pending" :problem="own.some((_, row) => isRefused(row)) ? undefined : problem" @submit="run" @close="$emit('close')">
    <p class="text-muted">{{ $t('c.counter.tender.editText') }}</p>
    <AsyncContent :of="stored">
      <div ref="root" class="space-y-3">
        <CheckField v-model="takesCard" :label="$t('c.counter.tender.takesCard')" />
        <div v-for="(tender, row) in own" :key="tender.code" class="flex items-start gap-2">
          <FormField v-model="tender.name" class="grow" :label="$t('c.counter.tender.name')" :error="isRefused(row) ? $t('c.counter.tender.nameTaken') : undefined" maxlength="40" autocomplete="off" />
          <UiButton variant="quiet" class="mt-6" @click="own.splice(row, 1)">{{ $t('c.counter.tender.remove') }}</UiButton>
        </div>
        <UiButton :disabled="own.length >= ownTendersMax" @click="add">{{ $t('c.counter.tender.add') }}</UiButton>
      </div>
    </AsyncContent>
  </FormDialog>
</template>
