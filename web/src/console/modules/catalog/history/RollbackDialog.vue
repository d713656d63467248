<script setup lang="ts">
// Shows what a rollback would change and do to sold tickets, and then makes it.
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import { useResource } from '../../../composables/useResource'
import AsyncContent from '../../../ui/AsyncContent.vue'
import FormDialog from '../../../ui/FormDialog.vue'
import FormField from '../../../ui/FormField.vue'
import { versionsApi } from '../api'
import DifferenceView from '../drafts/DifferenceView.vue'
import ImpactView from '../drafts/ImpactView.vue'
import PolicyChoice from '../drafts/PolicyChoice.vue'
import { asOutdatedReview } from '../refusals'
import type { ConflictPolicy } from '../types'
import { useWorkingDraft } from '../workingDraft'

const { number } = defineProps<{ number: number }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const router = useRouter()
const working = useWorkingDraft()

const review = useResource(async (signal) => {
  const parent = (await versionsApi.list(signal)).in_force
  const { difference } = await versionsApi.difference(number, parent, signal)
  return { parent, difference, ...(await versionsApi.rollBack(number, { parent, dry_run: true })) }
})

const form = useForm(
  { on_conflict: 'refuse' as ConflictPolicy, comment: '' },
  {
    validate: ({ on_conflict }) => ({ on_conflict: on_conflict === 'refuse' && Boolean(review.data?.impact.conflicts) && t('c.catalog.activation.choosePolicy') }),
    async submit(options) {
      if (!review.data) return
      const { version } = await versionsApi.rollBack(number, { parent: review.data.parent, ...options }).catch((error: unknown) => {
        void review.reload()
        throw asOutdatedReview(error)
      })
      await working.noteNewVersion()
      toast(t('c.catalog.activation.done', { number: version?.number }))
      await router.push('/catalog/history')
    },
  },
)
</script>

<template>
  <FormDialog
    :heading="$t('c.catalog.history.rollBackHeading', { number })"
    :action="$t('c.catalog.history.rollBack')"
    :pending="form.pending"
    :disabled="review.pending || review.data?.problems.length !== 0"
    :problem="form.problem"
    danger
    wide
    @submit="form.submit"
    @close="emit('close')"
  >
    <p class="text-muted">{{ $t('c.catalog.history.rollBackText') }}</p>
    <AsyncContent v-slot="{ data }" :of="review">
      <DifferenceView :difference="data.difference" />
      <ImpactView :outcome="data" />
      <PolicyChoice v-if="data.impact.conflicts" v-model="form.values.on_conflict" :error="form.errors.on_conflict" />
      <FormField v-model="form.values.comment" :label="$t('c.catalog.comment')" :error="form.errors.comment" />
    </AsyncContent>
  </FormDialog>
</template>
