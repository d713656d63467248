#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <vector>

#include "retail/waiting_room/fact.h"
#include "retail/waiting_room/place_table.h"

namespace chepiao {

struct line_figures {
  std::uint32_t entered = 0;
  std::uint32_t let_in = 0;  // everybody up to this place
  std::uint32_t per_minute = 0;
  bool is_drawn = false;
  bool is_ended = false;  // by staff
};

// One sale's line, made of its facts: what is not a fact yet did not happen. No clock, no chance.
// One thread applies and decides; find() and figures() may be asked by any at the same time.
class waiting_line {
 public:
  explicit waiting_line(sale_announced);

  std::optional<standing> find(entrant who) const { return places_.find(who); }
  line_figures figures() const;

  sale_id id() const { return announced_.sale; }
  sale_plan const& plan() const { return announced_.plan; }
  sale_announced const& announced() const { return announced_; }
  bool is_over(instant now) const { return figures().is_ended || now >= plan().ends_at; }

  // Not while they wait, nor while their admission is good. Any thread.
  bool may_enter(entrant, instant now) const;

  // Below: the writer's only.

  // How many may be let in by then, beyond those who were: a bucket that holds `at_once` people and
  // is filled with `per_minute`, full at the draw.
  std::uint32_t may_be_let_in(instant now) const;
  // No fact may be earlier.
  instant last_at() const { return last_at_; }

  // `seal`: of the page before the one with this fact; the draw depends on it. The fact follows by
  // the rules from those before it, or this is a bug.
  void apply(hall_fact const&, digest256 const& seal);

 private:
  void apply_one(sale_announced const&, digest256 const&);
  void apply_one(person_entered const&, digest256 const&);
  void apply_one(order_drawn const&, digest256 const&);
  void apply_one(people_let_in const&, digest256 const&);
  void apply_one(pace_changed const&, digest256 const&);
  void apply_one(sale_ended const&, digest256 const&);
  std::int64_t saved_by(instant) const;

  sale_announced const announced_;
  place_table places_;
  std::vector<entrant> people_;  // by number; once drawn, by place
  instant last_at_{};
  instant saved_at_{};
  std::int64_t saved_ = 0;  // in the bucket at that time, in 1/60000 of a person

  std::atomic<std::uint32_t> entered_{0};
  std::atomic<std::uint32_t> let_in_{0};
  std::atomic<std::uint32_t> per_minute_;
  std::atomic<bool> is_drawn_{false};
  std::atomic<bool> is_ended_{false};
};

// SHA-256 of the seed as hex digits: published before anybody comes.
digest256 commitment_to(digest256 const& seed);

// The order of the draw: rising by SHA-256 of seed, seal and person, as hex digits. The seed was
// fixed before anybody came; the seal, which holds all who came, was known to nobody before the
// last of them.
std::vector<entrant> drawn_order(std::vector<entrant> const& people,
                                 digest256 const& seed,
                                 digest256 const& seal);

}  // namespace chepiao
