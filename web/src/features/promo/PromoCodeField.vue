<script setup lang="ts">
// The promo code of an order: one button until it is opened. `problem` is the error code with which
// the server refused the model, and `discount` what it took off. `note` says when it will count, where no quote follows.
import { computed, nextTick, onScopeDispose, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { TicketPercent } from '@lucide/vue'
import type { Money } from '@/api/types'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiField from '@/ui/UiField.vue'
import { useAfterPress } from './useAfterPress'

const { problem, discount } = defineProps<{ problem?: string; discount?: Money; note?: string }>()
const code = defineModel<string>({ required: true })

const { t, te } = useI18n()
const input = useTemplateRef<HTMLInputElement>('input')
const afterPress = useAfterPress()
const opened = ref(code.value !== '')
const typed = ref(code.value)
watch(code, (now) => {
  if (!now) return
  typed.value = now
  opened.value = true
})

const isCurrent = computed(() => code.value !== '' && typed.value.trim() === code.value)
const error = computed(() => {
  if (!problem || !isCurrent.value) return undefined
  return t(`promo.problems.${te(`promo.problems.${problem}`) ? problem : 'unknown_promo_code'}`)
})

async function open(): Promise<void> {
  opened.value = true
  await nextTick()
  input.value?.focus()
}

// Also when the field is left, so that nobody pays the full price for want of a click.
function apply(): void {
  code.value = typed.value.trim()
}

// A reload does not leave the field first.
addEventListener('pagehide', apply)
onScopeDispose(() => removeEventListener('pagehide', apply))

// A refused code is sent again: a use may have come back, or the rate limit ended.
async function applyAgain(): Promise<void> {
  if (error.value) {
    code.value = ''
    await nextTick()
  }
  apply()
}

function remove(): void {
  code.value = typed.value = ''
  input.value?.focus()
}
</script>

<template>
  <div>
    <UiButton v-if="!opened" variant="quiet" @click="open"><TicketPercent class="size-5" aria-hidden="true" />{{ t('promo.add') }}</UiButton>
    <div v-else class="max-w-md">
      <UiField v-slot="{ id, describedBy, invalid }" :label="t('promo.label')" :error="error">
        <div class="flex gap-2">
          <input
            :id="id"
            ref="input"
            v-model="typed"
            maxlength="64"
            autocomplete="off"
            autocapitalize="characters"
            spellcheck="false"
            enterkeyhint="done"
            :aria-describedby="describedBy"
            :aria-invalid="invalid"
            class="control min-w-0 flex-1 uppercase"
            @change="afterPress(apply)"
            @keydown.enter.prevent="applyAgain"
          />
          <UiButton @click="applyAgain">{{ t('promo.apply') }}</UiButton>
        </div>
      </UiField>
      <div class="mt-1.5 flex items-center justify-between gap-x-2">
        <p role="status" class="text-sm">
          <span v-if="error" class="sr-only">{{ error }}</span>
          <span v-else-if="isCurrent && discount" class="font-medium text-rail-deep">{{ t('promo.applied', { amount: money(discount) }) }}</span>
          <span v-else-if="isCurrent" class="text-muted">{{ note ?? t('promo.waiting') }}</span>
        </p>
        <UiButton v-if="code && !problem" variant="quiet" class="-mr-4 text-sm" @click="remove">{{ t('promo.remove') }}</UiButton>
      </div>
    </div>
  </div>
</template>
