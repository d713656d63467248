#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "agency/directory/record_file.h"
#include "agency/dispatch/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao::offices {

// What a terminal says of itself.
struct terminal_facts {
  std::string version{};  // of the agent, at most 32 characters
  std::string system{};   // "Debian 12, x86-64", at most 64
  std::uint8_t cpu = 0;   // in use, in percent; likewise:
  std::uint8_t memory = 0;
  std::uint8_t disk = 0;
  // Typed at its host, ever, and since its program started as it told last.
  std::uint64_t commands = 0;
  std::uint64_t commands_told = 0;
  // It says how many there were since the start. Fewer than before: it has started again.
  void count_commands(std::uint64_t since_start);
  friend bool operator==(terminal_facts const&, terminal_facts const&) = default;
};

struct terminal_screen {
  // Of a picture nothing may be run: to be served as an image, never as part of a page.
  enum class form : std::uint8_t { text, svg };
  instant at{};
  form kind{};
  std::string body{};  // UTF-8, at most kScreenBytesMax; lines end with \n alone
};

// When terminals and API keys were heard of, and what terminals showed. It comes with every
// question of theirs, so it is not written down at once: what came since the last write_down() is
// lost with a crash. Screens show who travels: here they are in memory only. Any thread.
class terminal_watch {
 public:
  explicit terminal_watch(record_file&);
  ~terminal_watch();  // write_down()
  terminal_watch(terminal_watch const&) = delete;
  terminal_watch& operator=(terminal_watch const&) = delete;

  // Of a terminal that there is. Refusal: invalid_field.
  void heard_from(agency::terminal_id, instant now);
  result<void> report(agency::terminal_id, terminal_facts, instant now);
  result<void> show(agency::terminal_id, terminal_screen);
  void forget_screens(agency::terminal_id);
  void used(std::uint64_t api_config, instant now);

  struct sighting {
    instant seen_at{};
    terminal_facts facts{};
  };
  std::optional<sighting> last_of(agency::terminal_id) const;
  std::vector<terminal_screen> screens_of(agency::terminal_id) const;  // the newest first
  std::optional<instant> last_screen_at(agency::terminal_id) const;
  std::optional<instant> last_use_of(std::uint64_t api_config) const;

  // To be called every minute or so. Refusals: storage_full, overloaded; it is tried again then.
  result<void> write_down();

 private:
  struct fresh {  // since the last time that it was written down
    std::map<agency::terminal_id, sighting> terminals;
    std::map<std::uint64_t, instant> configs;
  };
  void load(sql::connection&);
  fresh take_fresh();
  void put_back(fresh const&);

  record_file& file_;
  mutable std::mutex mutex_;
  std::map<agency::terminal_id, sighting> sightings_;
  std::map<agency::terminal_id, std::deque<terminal_screen>> screens_;
  std::map<std::uint64_t, instant> uses_;
  std::set<agency::terminal_id> fresh_terminals_;
  std::set<std::uint64_t> fresh_uses_;
};

}  // namespace chepiao::offices
