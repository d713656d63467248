<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useForm } from '@/console/composables/useForm'
import StepCard from '@/console/modules/setup/StepCard.vue'
import { zoneOptions } from '@/console/modules/setup/zones'
import FormField from '@/console/ui/FormField.vue'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { saveCompany, type Company } from './api'

const props = defineProps<{ saved?: Company }>()

const { t } = useI18n()
const router = useRouter()
const store = useSettingsStore()

const form = useForm<Company>(props.saved ?? { name: '', zone: Intl.DateTimeFormat().resolvedOptions().timeZone }, {
  validate: ({ name }) => ({ name: !name.trim() && t('c.ui.required') }),
  async submit({ name, zone }) {
    if (name.trim() !== props.saved?.name || zone !== props.saved.zone) await saveCompany({ name: name.trim(), zone }, t('a.setup.title'))
    await store.load()
    await router.replace('/guide')
  },
})
const zones = computed(() => zoneOptions(form.values.zone))
</script>

<template>
  <StepCard :heading="$t('a.setup.heading')" :text="$t('a.setup.text')">
    <form novalidate class="space-y-5" @submit.prevent="form.submit">
      <div class="grid gap-4 sm:grid-cols-2">
        <FormField v-model="form.values.name" :label="$t('a.setup.name')" :hint="$t('a.setup.nameHint')" :error="form.errors.name" autocomplete="organization" />
        <UiSelect v-model="form.values.zone" :label="$t('c.setup.operator.zone')" :hint="$t('a.setup.zoneHint')" :error="form.errors.zone" :options="zones" class="min-w-0" />
      </div>
      <UiProblem :problem="form.problem" />
      <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('a.setup.finish') }}</UiButton>
    </form>
  </StepCard>
</template>
