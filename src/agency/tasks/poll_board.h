#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "agency/tasks/terminal_talk.h"
#include "agency/tasks/told.h"
#include "agency/tasks/writer.h"
#include "platform/base/clock.h"

namespace chepiao::bureau {

struct waiting_poll {
  poll asked{};
  instant until{};
  told<poll_answer> tell{};
  bool was_looked_at = false;  // by the writer, when something was there and could not be had
};

// What each terminal would be told if it asked now, and who is waiting to hear it. So most polls
// are answered here, on their own thread, and the writer only learns that the terminal is alive.
class poll_board final : public chore {
 public:
  // `decide`: lets the writer look what the terminal can take.
  poll_board(writer&, clock const&, std::function<void(waiting_poll)> decide);

  // Any thread.
  void take_in(waiting_poll, instant now);
  // Tells of its leases as they are now that it was heard.
  void heard(agency::terminal_id,
             std::optional<std::vector<agency::lease_id>> at_work,
             told<terminal_signals>);
  void ask_for_screenshot(agency::terminal_id);
  void set_configuration(agency::terminal_id, std::uint32_t number);
  std::uint64_t waiting() const;

  // The writer's thread.
  void refresh(std::set<agency::terminal_id> const&);  // what is durable
  void refresh_all();
  // The writer found nothing for it.
  void keep(waiting_poll, instant now);
  terminal_signals signals_for(agency::terminal_id);

  std::optional<instant> next_due() const override;
  void look(instant now) override;
  void stop() override;  // any thread

 private:
  struct place {
    bool is_disabled = false;
    bool is_online = false;
    bool has_room = false;       // takes another task
    bool has_work = false;       // that waits for it
    bool would_abandon = false;  // see take_tasks
    terminal_signals signals;    // without its leases
    std::vector<agency::leased_task> leases;
    bool is_news = false;  // signals that it was not told yet
    bool was_heard = false;
    std::optional<std::vector<agency::lease_id>> at_work;
    std::optional<waiting_poll> kept;
  };
  // Told when the board is free again.
  using answers = std::vector<std::move_only_function<void()>>;

  void note_heard(agency::terminal_id, place&, std::optional<std::vector<agency::lease_id>>);
  void answer(place&, waiting_poll, answers&);
  void keep_or_answer(place&, waiting_poll, instant now, answers&);
  void refresh(agency::terminal_id, agency::terminal_glance const&, place&);
  void wake(place&, answers&);
  void note_leases(agency::terminal_id, place&);
  terminal_signals take_signals(agency::terminal_id, place&);
  void erase_delivered_requests();
  void tell_heard(instant now);

  writer& writer_;
  clock const& time_;
  std::function<void(waiting_poll)> decide_;
  mutable std::mutex mutex_;
  std::map<agency::terminal_id, place> places_;
  std::vector<agency::terminal_id> heard_;
  std::set<agency::terminal_id> delivered_;  // screenshot requests whose rows can be erased
  std::set<std::pair<instant, agency::terminal_id>> ends_;  // of polls that are kept
  instant journal_time_{};  // by which leases end; it never falls, and so may be ahead of the clock
  bool is_anything_pending_ = false;
  bool is_over_ = false;
  instant kept_heard_at_{};
};

}  // namespace chepiao::bureau
