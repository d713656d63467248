<script setup lang="ts">
// What a draft would change in the catalog and do to sold tickets, and the form that activates it.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useForm } from '../../../composables/useForm'
import { useResource } from '../../../composables/useResource'
import AsyncContent from '../../../ui/AsyncContent.vue'
import CheckField from '../../../ui/CheckField.vue'
import FormField from '../../../ui/FormField.vue'
import PageSection from '../../../ui/PageSection.vue'
import { draftsApi } from '../api'
import { asOutdatedReview } from '../refusals'
import type { ConflictPolicy, Draft, ImportRisk } from '../types'
import { useWorkingDraft } from '../workingDraft'
import DifferenceView from './DifferenceView.vue'
import ImpactView from './ImpactView.vue'
import PolicyChoice from './PolicyChoice.vue'
import RiskList from './RiskList.vue'
import { instantIn } from './zonedTime'

const { draft } = defineProps<{ draft: Draft }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const store = useSettingsStore()
const working = useWorkingDraft()
const zone = computed(() => store.settings?.zone ?? 'UTC')

// The activation names the revision and version of the difference, which is the older of the two.
const review = useResource(
  async (signal) => {
    const compared = await draftsApi.difference(draft.id, signal)
    return { ...(await draftsApi.impact(draft.id, signal)), ...compared }
  },
  { watch: () => draft.revision },
)

// Consent is for the changes that were shown.
const accepted = ref<ImportRisk['kind'][]>([])
watch(() => JSON.stringify(review.data?.risks), () => (accepted.value = []))
const lacksConsent = computed(() => review.data?.risks.some((risk) => !risk.accepted && !accepted.value.includes(risk.kind)))

const form = useForm(
  { on_conflict: 'refuse' as ConflictPolicy, isLater: false, at: '', comment: '' },
  {
    validate: ({ on_conflict, isLater, at }) => ({
      on_conflict: !isLater && on_conflict === 'refuse' && Boolean(review.data?.impact.conflicts) && t('c.catalog.activation.choosePolicy'),
      at: isLater && !instantIn(at, zone.value) && t(at ? 'c.catalog.activation.noSuchTime' : 'c.ui.required'),
    }),
    async submit({ isLater, at, ...chosen }) {
      if (!review.data) return
      const options = { ...chosen, accept: accepted.value }
      const instant = isLater ? instantIn(at, zone.value) : undefined
      try {
        if (instant) await draftsApi.schedule(draft.id, review.data, instant, options)
        else await draftsApi.activate(draft.id, review.data, options).then(working.noteNewVersion)
        // A scheduled draft is locked, so further edits start another.
        if (working.source === draft.id) working.choose()
      } catch (error) {
        void review.reload()
        throw asOutdatedReview(error)
      } finally {
        emit('changed')
      }
    },
  },
)
</script>

<template>
  <UiNotice v-if="review.problem?.code === 'draft_conflict'" tone="danger">{{ $t('c.catalog.draft.conflictText') }}</UiNotice>
  <AsyncContent v-else v-slot="{ data }" :of="review">
    <template v-if="!review.problem">
      <PageSection :heading="$t('c.catalog.difference.title')" :description="data.parent ? $t('c.catalog.difference.from', { number: data.parent }) : undefined">
        <DifferenceView :difference="data.difference" />
      </PageSection>
      <PageSection :heading="$t('c.catalog.impact.title')"><ImpactView :outcome="data" /></PageSection>
      <PageSection v-if="data.risks.length" :heading="$t('c.catalog.risks.title')" :description="$t('c.catalog.risks.text')">
        <RiskList v-model="accepted" :risks="data.risks" :may-accept="draft.state === 'open' && access.may('activateDraft')" />
      </PageSection>
      <PageSection v-if="draft.state === 'open'" :heading="$t('c.catalog.activation.title')">
        <form v-if="access.may('activateDraft')" class="max-w-2xl space-y-3" novalidate @submit.prevent="form.submit">
          <CheckField v-model="form.values.isLater" :label="$t('c.catalog.activation.later')" />
          <FormField v-if="form.values.isLater" v-model="form.values.at" type="datetime-local" :label="$t('c.catalog.activation.at', { zone })" :error="form.errors.at" :hint="$t('c.catalog.activation.atHint')" />
          <PolicyChoice v-if="data.impact.conflicts || form.values.isLater" v-model="form.values.on_conflict" :error="form.errors.on_conflict" />
          <FormField v-model="form.values.comment" :label="$t('c.catalog.comment')" :placeholder="draft.comment || draft.name" :error="form.errors.comment" />
          <UiProblem :problem="form.problem" />
          <p v-if="lacksConsent" class="text-danger">{{ $t('c.catalog.risks.acceptFirst') }}</p>
          <UiButton type="submit" variant="primary" :pending="form.pending" :disabled="review.pending || data.problems.length > 0 || lacksConsent">
            {{ $t(form.values.isLater ? 'c.catalog.activation.schedule' : 'c.catalog.activation.now') }}
          </UiButton>
        </form>
        <p v-else class="text-muted">{{ $t('c.catalog.activation.notAllowed') }}</p>
      </PageSection>
    </template>
  </AsyncContent>
</template>
