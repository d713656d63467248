#include "retail/waiting_room/question_time.h"

#include <algorithm>
#include <utility>

namespace chepiao {
namespace {

constexpr auto kQuestionsPerSecond = std::int64_t{4'000};  // a core answers many times that
constexpr auto kSoonest = milliseconds{2'000};
constexpr auto kLatest = milliseconds{60'000};

// From 0 to `width`, another one for each person and second.
milliseconds apart(milliseconds width, entrant who, instant now) {
  auto bits =
      std::to_underlying(who) ^
      (static_cast<std::uint64_t>(now.time_since_epoch().count() / 1'000) * 0x9E3779B97F4A7C15ULL);
  bits = (bits ^ (bits >> 30U)) * 0xBF58476D1CE4E5B9ULL;
  bits ^= bits >> 31U;
  return milliseconds{
      static_cast<std::int64_t>(bits % (static_cast<std::uint64_t>(width.count()) + 1))};
}

}  // namespace

milliseconds next_question(sale_plan const& plan,
                           line_figures const& line,
                           std::uint32_t ahead,
                           entrant who,
                           instant now) {
  auto const waiting = std::int64_t{line.entered - line.let_in};
  // So long it takes until everybody has asked once.
  auto const round =
      std::clamp(milliseconds{waiting * 1'000 / kQuestionsPerSecond}, kSoonest, kLatest);
  if (!line.is_drawn) {
    auto const left = std::max(plan.opens_at - now, milliseconds{0});
    return std::min(left, round + kLatest / 2) + apart(round, who, now);
  }
  if (line.per_minute == 0) {
    return round + apart(round, who, now);
  }
  auto const turn = milliseconds{std::int64_t{ahead} * 60'000 / line.per_minute};
  return std::clamp(turn / 2, kSoonest, round + kLatest / 2) + apart(round / 2, who, now);
}

}  // namespace chepiao
