<script setup lang="ts">
// One field of a section. A stored secret is `undefined` while it is kept, and '' once it is cleared.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import CheckField from '@/console/ui/CheckField.vue'
import FormField from '@/console/ui/FormField.vue'
import UiField from '@/ui/UiField.vue'
import type { Field } from './api'

const { section, field } = defineProps<{ section: string; field: Field; error?: string }>()
const value = defineModel<string | undefined>({ required: true })

const { t, te } = useI18n()
const group = computed(() => (field.name === 'only_refunds' ? 'onlyRefunds' : `sections.${section}.${field.name}`))
const key = computed(() => `c.goLive.${group.value}`)
const label = computed(() => t(`${key.value}.label`))
const hint = computed(() => (te(`${key.value}.hint`) ? t(`${key.value}.hint`) : undefined))
const hasSecret = computed(() => field.secret && field.is_set)
</script>

<template>
  <CheckField v-if="field.type === 'flag'" :model-value="value === 'true'" :label="label" :hint="hint" class="sm:col-span-2" @update:model-value="value = String($event)" />
  <UiField v-else-if="field.type === 'choice'" v-slot="{ id, describedBy, invalid }" :label="label" :hint="hint" :error="error">
    <select :id="id" v-model="value" :aria-describedby="describedBy" :aria-invalid="invalid" class="control">
      <option v-for="choice in field.choices" :key="choice" :value="choice">{{ te(`${key}.${choice}`) ? t(`${key}.${choice}`) : choice }}</option>
    </select>
  </UiField>
  <div v-else class="min-w-0">
    <FormField
      :model-value="value ?? ''"
      :label="label"
      :hint="hint"
      :error="error"
      :multiline="field.type === 'lines'"
      v-bind="field.type === 'lines' ? {} : { type: field.secret ? 'password' : field.type }"
      :placeholder="hasSecret && value === undefined ? t('c.goLive.secretKept') : undefined"
      :autocomplete="field.secret ? 'new-password' : 'off'"
      :aria-required="field.required"
      autocapitalize="off"
      spellcheck="false"
      @update:model-value="value = field.secret ? $event || undefined : $event"
    />
    <CheckField v-if="hasSecret && !field.required" :model-value="value === ''" :label="t('c.goLive.clearSecret')" class="text-sm" @update:model-value="value = $event ? '' : undefined" />
  </div>
</template>
