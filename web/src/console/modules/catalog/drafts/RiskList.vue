<script setup lang="ts">
// The changes of an import that need consent, each kind with the box that gives it.
import { locale } from '@/i18n'
import UiNotice from '@/ui/UiNotice.vue'
import CheckField from '../../../ui/CheckField.vue'
import type { ImportRisk } from '../types'

defineProps<{ risks: ImportRisk[]; mayAccept: boolean }>()
const accepted = defineModel<ImportRisk['kind'][]>({ required: true })

function choose(kind: ImportRisk['kind'], isAccepted: boolean) {
  accepted.value = [...accepted.value.filter((each) => each !== kind), ...(isAccepted ? [kind] : [])]
}
</script>

<template>
  <div class="space-y-3">
    <UiNotice v-for="risk in risks" :key="risk.kind" :tone="risk.accepted || accepted.includes(risk.kind) ? 'warn' : 'danger'" class="wrap-anywhere">
      <fieldset class="min-w-0">
        <legend class="font-semibold">{{ $t(`c.catalog.risks.kinds.${risk.kind}`) }}</legend>
        <ul>
          <li v-for="(change, index) in risk.changes" :key="index">{{ locale === 'zh' ? change.detail_zh : change.detail }}</li>
          <li v-if="risk.count > risk.changes.length">{{ $t('c.catalog.risks.more', { count: risk.count - risk.changes.length }) }}</li>
        </ul>
        <p v-if="risk.accepted" class="font-medium">{{ $t('c.catalog.risks.accepted') }}</p>
        <CheckField v-else-if="mayAccept" :model-value="accepted.includes(risk.kind)" :label="$t('c.catalog.risks.accept')" @update:model-value="choose(risk.kind, $event)" />
      </fieldset>
    </UiNotice>
  </div>
</template>
