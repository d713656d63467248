<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import UiField from '@/ui/UiField.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import type { MoreWishes } from './watchWish'

// What few people need to say.

const wishes = defineModel<MoreWishes>({ required: true })
const { t } = useI18n()
const seats = ['', 'window', 'aisle', 'lower', 'middle', 'upper'].map((value) => ({ value, text: t(`watch.seat.${value || 'any'}`) }))
</script>

<template>
  <details class="border-t border-line pt-3">
    <summary class="min-h-11 cursor-pointer content-center font-medium">{{ $t('watch.more') }}</summary>
    <div class="grid gap-3 pt-2 sm:grid-cols-2">
      <UiSelect v-model="wishes.seats" :label="$t('watch.seats')" :options="seats" />
      <UiTextField v-model="wishes.notServices" :label="$t('watch.notServices')" autocomplete="off" :maxlength="400" />
      <UiField v-slot="{ id }" :label="$t('watch.priceMax')">
        <input :id="id" v-model="wishes.priceMax" type="number" min="0.001" step="any" inputmode="decimal" class="control" />
      </UiField>
      <UiField v-slot="{ id }" :label="$t('watch.durationMax')">
        <input :id="id" v-model="wishes.durationMax" type="number" min="0.5" step="0.5" inputmode="decimal" class="control" />
      </UiField>
      <UiField v-slot="{ id, describedBy }" :label="$t('watch.arrivesBy')" :hint="$t('watch.arrivesByHint')">
        <input :id="id" v-model="wishes.arrivesBy" type="time" :aria-describedby="describedBy" class="control" />
      </UiField>
      <UiField v-slot="{ id, describedBy }" :label="$t('watch.fewest')" :hint="$t('watch.fewestHint')">
        <input :id="id" v-model="wishes.fewest" type="number" min="1" inputmode="numeric" :aria-describedby="describedBy" class="control" />
      </UiField>
      <UiField v-slot="{ id }" :label="$t('watch.beginsAt')">
        <input :id="id" v-model="wishes.beginsAt" type="datetime-local" class="control" />
      </UiField>
      <slot />
    </div>
    <label class="flex min-h-11 cursor-pointer items-center gap-3 pt-2">
      <input v-model="wishes.standing" type="checkbox" class="size-5 shrink-0 accent-rail" />
      {{ $t('watch.standing') }}
    </label>
    <label class="flex min-h-11 cursor-pointer items-center gap-3">
      <input v-model="wishes.dry" type="checkbox" class="size-5 shrink-0 accent-rail" />
      {{ $t('watch.dry') }}
    </label>
  </details>
</template>
