<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useForm } from '@/console/composables/useForm'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FormField from '@/console/ui/FormField.vue'
import PageSection from '@/console/ui/PageSection.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { serverText } from '../../shared/serverText'
import { checkSignature, type SignatureCheck } from './api'
import { parseRequest } from './pastedRequest'
import SignedText from './SignedText.vue'

const example = 'POST /api/query_av HTTP/1.1\nX-CP-Key: ak_…\nX-CP-Timestamp: …\nX-CP-Nonce: …\nX-CP-Signature: v1=…\n\n{"from":"PEK","to":"SHA","date":"…"}'

const { t } = useI18n()
const result = shallowRef<SignatureCheck & { theirText: string }>()
const form = useForm(
  { request: '', theirText: '' },
  {
    validate: ({ request }) => ({ request: !parseRequest(request) && t('a.signature.unreadable') }),
    async submit({ request, theirText }) {
      result.value = undefined
      result.value = { ...(await checkSignature(parseRequest(request)!, theirText)), theirText }
    },
  },
)
// A pasted request is usually too old by now, which must not hide what else is wrong with it.
const fault = computed(() => result.value?.fault_when_sent)
const isOld = computed(() => result.value?.fault?.name === 'stale' && fault.value?.name !== 'stale')
</script>

<template>
  <ConsolePage :description="t('a.signature.description')">
    <div class="grid items-start gap-4 xl:grid-cols-2">
      <form class="card min-w-0 space-y-4 p-4" novalidate @submit.prevent="form.submit">
        <FormField v-model="form.values.request" :label="t('a.signature.request')" :hint="t('a.signature.requestHint')" :error="form.errors.request" :placeholder="example" multiline rows="9" spellcheck="false" class="[&_textarea]:font-mono" />
        <FormField v-model="form.values.theirText" :label="t('a.signature.theirs')" :hint="t('a.signature.theirsHint')" multiline rows="4" spellcheck="false" class="[&_textarea]:font-mono" />
        <UiProblem :problem="form.problem" />
        <p v-if="form.problem?.field" class="text-danger">{{ t('a.signature.badField', { name: form.problem.field }) }}</p>
        <UiButton type="submit" variant="primary" :pending="form.pending">{{ t('a.signature.check') }}</UiButton>
      </form>
      <PageSection :heading="t('a.signature.result')">
        <div v-if="result" class="space-y-4">
          <UiNotice :tone="fault ? 'danger' : 'good'">
            <p class="font-semibold">{{ fault ? t('a.signature.refused', { reason: serverText(fault, 'text'), code: fault.code }) : t('a.signature.valid') }}</p>
            <p v-if="result.likely">{{ t('a.signature.likely', { cause: serverText(result.likely, 'text') }) }}</p>
            <p v-else-if="fault?.name === 'unknown_key'">{{ t('a.signature.ownKeysOnly') }}</p>
            <p v-else-if="fault?.name === 'wrong_signature' && result.theirText === result.text">{{ t('a.signature.checkSecret') }}</p>
            <p v-else-if="!fault">{{ t('a.signature.notChecked') }}</p>
          </UiNotice>
          <UiNotice v-if="isOld" tone="warn">{{ t('a.signature.old') }}</UiNotice>
          <SignedText :label="t('a.signature.ours')" :text="result.text" :differs-at="result.differs_at" />
          <SignedText v-if="result.differs_at !== null" :label="t('a.signature.yours')" :text="result.theirText" :differs-at="result.differs_at" />
          <p v-else-if="result.theirText" class="text-muted">{{ t('a.signature.same') }}</p>
        </div>
        <EmptyState v-else :heading="t('a.signature.empty')" :text="t('a.signature.emptyText')" />
      </PageSection>
    </div>
  </ConsolePage>
</template>
