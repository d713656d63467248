<template>
  <ul class="flex flex-wrap gap-x-5 gap-y-1 text-sm text-muted">
    <li class="flex items-center gap-2"><span class="size-4 rounded-sm border border-rail/70 bg-white" />{{ $t('seat.free') }}</li>
    <li class="flex items-center gap-2"><span class="size-4 rounded-sm bg-rail" />{{ $t('seat.selected') }}</li>
    <li class="flex items-center gap-2"><span class="size-4 rounded-sm border border-line bg-line/60" />{{ $t('seat.taken') }}</li>
  </ul>
</template>
