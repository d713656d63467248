<script setup lang="ts">
// The recovery key of the off-site copy. A new one is made in the browser, and saved as a file at once.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { saveFile } from '@/features/order/saveFile'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { Field } from './api'
import { newRecoveryKey, restoreCommand } from './offsite'
import SectionField from './SectionField.vue'

const { values, isSaving } = defineProps<{ field: Field; values: Record<string, string | undefined>; isMoved: boolean; isSaving: boolean; error?: string }>()
const value = defineModel<string | undefined>({ required: true })

const { t } = useI18n()
const fileName = 'chepiao-recovery-key.txt'
const created = ref<string>()
// The file names the place.
const hasPlace = computed(() => (values['storage'] === 'folder' ? ['folder'] : ['endpoint', 'bucket']).every((name) => values[name]?.trim()))

const sheetOf = (key: string) => `${key.trim()}\n\n${t('c.goLive.offsite.sheet')}\n\n${restoreCommand(values, fileName)}\n`
let downloaded: string | undefined

function download(key: string): void {
  if (downloaded === sheetOf(key)) return
  downloaded = sheetOf(key)
  saveFile(new Blob([downloaded], { type: 'text/plain' }), fileName)
}

// The last file must have the key and the place that are saved, also if they were typed or corrected since.
watch(() => isSaving, () => isSaving && value.value && download(value.value))

function create(): void {
  value.value = created.value = newRecoveryKey()
  download(created.value)
}
</script>

<template>
  <div class="space-y-2 sm:col-span-2">
    <SectionField v-model="value" section="offsite" :field="isMoved ? { ...field, is_set: false } : field" :error="created && created === value ? undefined : error" />
    <UiNotice v-if="created && created === value" tone="warn">
      <code class="block font-semibold wrap-anywhere">{{ created }}</code>
      {{ t('c.goLive.offsite.keepKey', { file: fileName }) }}
    </UiNotice>
    <template v-else>
      <UiNotice v-if="isMoved" tone="warn">{{ t('c.goLive.offsite.moved') }}</UiNotice>
      <UiButton :disabled="!hasPlace" @click="create">{{ t('c.goLive.offsite.createKey') }}</UiButton>
    </template>
  </div>
</template>
