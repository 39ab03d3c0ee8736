<!-- A number of points. A value outside the range is refused, so the field always shows what counts. -->
<script lang="ts">
  import { POINTS_MAX } from "./playlist-format";

  type Props = {
    label: string;
    value: number | undefined;
    max?: number;
    /** The points that apply while the field is empty. */
    fallback?: number | undefined;
    onchange: (points: number | undefined) => void;
  };
  let { label, value, max = POINTS_MAX, fallback, onchange }: Props = $props();

  let error = $state("");

  function commit({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    error = input.validationMessage;
    if (error) input.value = String(value ?? "");
    else onchange(input.value === "" ? undefined : input.valueAsNumber);
  }
</script>

<label class="field">
  {label}
  <input
    type="number"
    min="0"
    {max}
    step="0.01"
    placeholder={fallback?.toString()}
    value={value ?? ""}
    onchange={commit}
  />
  {#if error}<small class="text-danger" role="alert">{error}</small>{/if}
</label>
