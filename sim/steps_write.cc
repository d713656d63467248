#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/step_names.h"
#include "sim/steps.h"

// Steps as text.

namespace chepiao::sim {
namespace {

template <typename Enum, std::size_t N>
std::string_view name_of(std::array<std::string_view, N> const& names, Enum e) {
  return names.at(static_cast<std::size_t>(e));
}

std::string text_of(milliseconds t) {
  return fmt::format("{:+}ms", t.count());
}

std::string text_of(quota_rule const& r) {
  auto out = fmt::format(" keep={}+{}%", r.seats, r.percent);
  if (r.place_class) out += fmt::format(" in={}", kClassNames.at(*r.place_class));
  if (r.part_from > 0) out += fmt::format(" part={}-{}", r.part_from, r.part_to);
  if (r.min_segments > 0) out += fmt::format(" least={}", r.min_segments);
  if (!r.boards_at.empty()) out += fmt::format(" boards={}", fmt::join(r.boards_at, ","));
  if (r.channels != 0) out += fmt::format(" for={}", r.channels);
  for (auto const& one : r.releases) {
    out += fmt::format(" release={}h-{}%", one.hours, one.left_percent);
  }
  return out;
}

// Behind the other terms, and nothing where there are none.
std::string text_of(quota_terms const& q) {
  auto out = q.plans.empty() ? std::string{} : fmt::format(" quotas={}", q.channels);
  for (auto const& plan : q.plans) {
    out += plan.line ? fmt::format(" plan {}", kLineNames.at(*plan.line)) : " plan any";
    if (plan.from) out += fmt::format(" from={}", *plan.from);
    if (plan.until) out += fmt::format(" until={}", *plan.until);
    for (auto const& rule : plan.rules) {
      out += text_of(rule);
    }
  }
  return out;
}

std::string text_of(terms const& t) {
  auto const& waits = t.limits.waitlist;
  return fmt::format(
      "hold={}s unpaid={} open={} keys={}s policy={} price={} cancels={} standing={} trips={} "
      "trip-days={}{} wait={}s requests={} conflict={}{}",
      t.limits.hold_time.count(), t.limits.unpaid_orders_per_account_max,
      t.limits.open_orders_per_account_max, t.limits.key_lifetime.count(),
      name_of(kPolicies, t.policy), t.minor_per_segment, t.limits.cancellations_per_day_max,
      t.limits.standing_percent_max, t.limits.student_trips_per_year, t.limits.student_trip_days,
      t.limits.children == sale_limits::child_rule::alone ? "" : " company",
      waits.pay_within.count(), waits.requests_per_account_max,
      name_of(kConflicts, waits.on_conflict),
      (t.limits.sale_times.empty()
           ? std::string{}
           : fmt::format(" opens={}s", t.limits.sale_times.front().count())) +
          text_of(t.quotas));
}

std::string text_of(leg_wish const& l) {
  auto out = fmt::format("{}{:+} {}-{} {}", kLineNames.at(l.line), l.day, l.from, l.to,
                         kClassNames.at(l.place_class));
  if (!l.seats.empty()) {
    out += fmt::format(" seats {}", fmt::join(l.seats, ","));
  }
  if (l.standing > 0) {
    out += fmt::format(" {}", kStandings.at(l.standing));
  }
  return l.parts > 1 ? fmt::format("{} changing {}", out, l.parts) : out;
}

std::string text_of(hold_wish const& w) {
  auto out = fmt::format("holds for {}", w.people);
  if (w.along > 0) {
    out += fmt::format(" along {}", w.along);
  }
  if (w.channel != sales_channel{}) {
    out += fmt::format(" at {}", name_of(kChannelNames, w.channel));
  }
  for (auto const& leg : w.legs) {
    out += " : " + text_of(leg);
  }
  return out;
}
std::string text_of(join_wish const& w) {
  auto out = fmt::format("waits for {}{} until={}s", w.people,
                         w.also > 0 ? fmt::format(" with {}", w.also) : "", w.cut_off.count());
  for (auto const& one : w.wishes) {
    out += " : " + text_of(one);
  }
  return out;
}
std::string text_of(pay_wish const& w) {
  return fmt::format("pays {}", w.order);
}
std::string text_of(cancel_wish const& w) {
  return fmt::format("cancels {}", w.order);
}
std::string_view text_of(whose w) {
  return w == whose::moved ? "moved " : "";
}
std::string text_of(refund_wish const& w) {
  return fmt::format("returns {} {}{}{}", w.order, text_of(w.of), w.by_staff ? "by-staff " : "",
                     fmt::join(w.tickets, " "));
}
std::string text_of(enter_wish const& w) {
  return fmt::format("enters {} {}{}{}", w.order, text_of(w.of), w.ticket,
                     w.seen > seconds{0} ? fmt::format(" seen={}s", w.seen.count()) : "");
}
std::string text_of(change_wish const& w) {
  auto const which = w.tickets.empty() ? "" : fmt::format("{} ", fmt::join(w.tickets, " "));
  auto const at =
      w.channel == sales_channel{} ? "" : fmt::format("at {} ", name_of(kChannelNames, w.channel));
  return fmt::format("changes {} {}{}{}: {}", w.order, text_of(w.of), at, which, text_of(w.leg));
}

std::string text_of(wish const& s) {
  return fmt::format("wish {} account {} {}", s.number, s.account,
                     std::visit([](auto const& w) { return text_of(w); }, s.what));
}
std::string text_of(send const& s) {
  return fmt::format("send {}{}{}{}{}", s.number,
                     s.altered > 0 ? fmt::format(" altered {}", s.altered) : "",
                     s.reply == send::answer::lost ? " reply-lost" : "",
                     s.when == send::timing::before_timers ? " before-timers" : "",
                     s.drawn > 0 ? fmt::format(" drawing-order {}", s.drawn) : "");
}
std::string text_of(look_order const& s) {
  return fmt::format("look order {} account {}", s.order, s.account);
}
std::string text_of(look_seats const& s) {
  return "look seats " + text_of(s.leg);
}
std::string text_of(run_name r) {
  return fmt::format("{}{:+}", kLineNames.at(r.line), r.day);
}
std::string text_of(run_less const& s) {
  auto out = "run " + text_of(s.run);
  out += s.coaches        ? fmt::format(" with {}", kLineNames.at(*s.coaches))
         : s.from == s.to ? std::string{" not at all"}
                          : fmt::format(" only {}-{}", s.from, s.to);
  for (auto i = std::size_t{0}; i < s.instead.size(); ++i) {
    out += (i == 0 ? " instead " : " ") + text_of(s.instead[i]);
  }
  return s.when == send::timing::before_timers ? out + " before-timers" : out;
}
std::string text_of(pass const& s) {
  return "pass " + text_of(s.by);
}
std::string text_of(pass_to_deadline const& s) {
  return fmt::format("pass to deadline of {} {}", s.order, text_of(s.beyond));
}
std::string text_of(pass_to_departure const& s) {
  return fmt::format("pass to departure of {}{:+} {} {}", kLineNames.at(s.line), s.day, s.stop,
                     text_of(s.beyond));
}
std::string text_of(seal const&) {
  return "seal";
}
std::string text_of(flush const&) {
  return "flush";
}
std::string text_of(take_snapshot const&) {
  return "snapshot taken";
}
std::string text_of(write_snapshot const&) {
  return "snapshot written";
}
std::string text_of(stop const& s) {
  return s.then ? "stop then " + text_of(*s.then) : "stop";
}
std::string text_of(kill const&) {
  return "kill";
}
std::string text_of(doom const& s) {
  return fmt::format("die {} {}", name_of(kPoints, s.where), s.byte);
}
std::string text_of(takeover const&) {
  return "takeover";
}
std::string text_of(zombie_wakes const&) {
  return "zombie wakes";
}
std::string text_of(lose_power const& s) {
  return fmt::format("power lost with {} {}", name_of(kLosses, s.how), s.chance);
}
std::string text_of(fail_append const& s) {
  return fmt::format("disk fails append {} {}", name_of(kRows, s.then), s.call);
}
std::string text_of(fill_disk const&) {
  return "disk full";
}
std::string text_of(free_disk const&) {
  return "disk freed";
}
std::string text_of(spoil_snapshot const& s) {
  return fmt::format("snapshots {} {} {}", name_of(kSpoilings, s.how), s.which, s.where);
}
std::string text_of(copy_snapshots const&) {
  return "snapshots copied";
}
std::string text_of(restore_snapshots const&) {
  return "snapshots restored";
}
std::string text_of(tamper const& s) {
  return fmt::format("tamper {} {} {}", name_of(kTamperings, s.how), s.row, s.where);
}

}  // namespace

std::string to_text(step const& s) {
  return std::visit([](auto const& what) { return text_of(what); }, s) + "\n";
}

std::string to_text(script const& s) {
  auto out = fmt::format("sale {}\nserver batch={} journal={}\n", text_of(s.first),
                         s.batch_records_max, name_of(kMedia, s.journal));
  for (auto const& one : s.steps) {
    out += to_text(one);
  }
  return out;
}

}  // namespace chepiao::sim
