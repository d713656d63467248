#pragma once

#include <optional>
#include <vector>

#include "agency/tasks/poll_board.h"
#include "agency/tasks/writer.h"
#include "platform/crypto/cipher.h"

namespace chepiao::bureau {

// Hands terminals the tasks that are theirs, with their papers.
class handing {
 public:
  handing(writer& w, cipher const& seal) : writer_{w}, seal_{seal} {}

  // Any thread. A poll that finds nothing goes to the board.
  void decide(poll_board&, waiting_poll);

 private:
  void look(poll_board&, waiting_poll);
  void found_nothing(poll_board&, waiting_poll);
  void hand_over(poll_board&, waiting_poll, std::vector<agency::leased_task>);
  poll_answer open(agency::terminal_id, std::vector<agency::leased_task> const&);
  std::optional<handed_task> open(agency::leased_task const&);
  void give_back(agency::terminal_id, agency::leased_task const&);

  writer& writer_;
  cipher const& seal_;
};

}  // namespace chepiao::bureau
