#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <initializer_list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/watch/watch_database.h"
#include "platform/base/instant.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/db/sql.h"

namespace chepiao {
class cipher;
}

namespace chepiao::upstream {

enum class job_state : std::uint8_t { looking, ordered, told, stopped, over };

// What became of a job so far.
struct job_record {
  job_state state = job_state::looking;
  // Numbers at the host, joined by " + ": the job's own orders, and once it is `ordered` also the
  // others that serve its passengers.
  std::string order;
  std::string asked;     // "G1 2026-12-24": an order is asked for, and what came of it is not known
  std::string asked_by;  // the account
  instant asked_at{};
  std::string waiting;  // the number of its place in the host's waitlist; "?" before it is known
  std::string waiting_by;
  std::string upgrade = {};  // an encoded upgrade_progress
  std::string party = {};    // an encoded job_party
};
// The prefix of job_record::upgrade once the search for a better ticket has ended.
inline constexpr auto kUpgradeEnded = std::string_view{"ended "};

// Something that a job or an account did or met.
struct log_line {
  enum class step : std::uint8_t {
    begun,
    seats_seen,
    refused,
    ordered,
    tried,
    waiting,
    trouble,
    signed_in,
    sign_in_needed,
    stopped,
    over,
    question,
    owned,    // a ticket that was there already
    blocked,  // by an unpaid order of the account
    resumed,  // what held the job up is over
    unblocked,
    upgrading,
    better_seen,
    change_unpaid,
    changed,
    upgrade_ended,
    took_over,  // this and the next are about a node
    edit_conflict,
  };
  std::int64_t id = 0;
  instant at{};
  std::string about;  // the job's name, or the account's
  step what{};
  std::string text;
};

// DIR/assistant.db, which commands of other processes read and write, too. What a call wrote is
// durable when it returns; all throw sql::error. Any thread. With [cluster], the same tables in
// PostgreSQL, which all nodes use.
class assistant_records {
 public:
  // Sessions are sealed with the cluster's key, or DIR/assistant.key, which is made when it is
  // missing.
  assistant_records(std::filesystem::path const& folder, io&, rng&);
  ~assistant_records();

  // Copies the outcomes and sessions that the cluster lacks from DIR/assistant.db, if that exists,
  // and renames the file.
  static void move_to_cluster(std::filesystem::path const& folder, io&, rng&);
  void fence_at(std::uint64_t epoch) { database_.fence_at(epoch); }
  // A keyed hash, in hex.
  std::string fingerprint(std::string_view) const;

  // Before anything else about a job.
  void take_up(std::string const& name, std::string const& group);
  // Jobs that are no longer in the files belong to no group: what became of them binds nobody.
  void leave_groups(std::vector<std::string> const& planned);
  job_record job(std::string const& name) const;
  // Before an order is asked for. False: the job has ended, has asked already, or one of its group
  // has an order, asks for one or waits in line.
  bool begin_order(std::string const& name,
                   std::string const& asked,
                   std::string const& by,
                   instant now);
  void end_asking(std::string const& name);  // nothing came of it
  // Before a place in a waitlist is asked for: one in a group, and while there is one, no other of
  // the group orders.
  bool begin_waiting(std::string const& name, std::string const& by);
  void set_place(std::string const& name, std::string const& number);  // none: it waits no more
  // An empty `order` leaves the job's as it is.
  void finish(std::string const& name, job_state, std::string const& order);
  // Stores the state, order, party and asked of the record at once. A job that is not `ordered`
  // keeps its state, since its owner may have stopped it meanwhile.
  void set_party(std::string const& name, job_record const&);
  // False if the job's order or upgrade is no longer as in `seen`: it was stopped or restarted.
  bool set_upgrade(std::string const& name, job_record const& seen, std::string const& upgrade);
  // Another of the group has an order.
  bool is_served(std::string const& name, std::string const& group) const;
  // Ends one that looks, or lets one look again; false when it does not, or does already. One that
  // was stopped after a partial order goes on for those who are left.
  bool stop(std::string const& name);
  bool restart(std::string const& name);
  // Orders that a job had when it was told to look again: one more is wanted.
  std::vector<std::string> old_orders(std::string const& name) const;
  // Before a new job takes the name of one that is no more. False: what that one asked for is still
  // to be found out about, so the new one begins with it.
  bool forget(std::string const& name);

  void note(std::string const& about, log_line::step, std::string_view text, instant now);
  // About one, or all for an empty name; the latest, the newest last.
  std::vector<log_line> log(std::string const& about, std::int64_t after, std::size_t limit) const;

  // `account` at a host: "me@kyfw.12306.cn". Empty: none, or sealed with another key.
  std::string session(std::string const& account) const;
  void keep_session(std::string const& account, std::string_view cookies);

  // What a person answered to a host's challenge; taken once.
  void answer(std::string const& account, std::string const& text);
  std::string take_answer(std::string const& account);

  // Somebody is there now to scan a code, or to answer; taken once.
  void ask_to_sign_in(std::string const& account);
  bool take_sign_in(std::string const& account);

 private:
  assistant_records(std::filesystem::path const& folder,
                    std::optional<cluster_settings> const&,
                    io&,
                    rng&);
  void write(std::string_view sql, std::initializer_list<std::string_view> values);

  mutable watch_database database_;
  sql::connection& db_ = database_.connection();
  digest256 key_;
  std::unique_ptr<cipher> seal_;
};

}  // namespace chepiao::upstream
