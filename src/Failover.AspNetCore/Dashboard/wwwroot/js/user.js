// The user's name in the header, and the button that signs out.

import { signOut } from './api.js';
import { h, bdi, update } from './dom.js';
import { toast } from './toasts.js';
import { sentence } from './words.js';

const line = document.getElementById('user');

/** Shows a user, or hides the line if there is no user or no name. */
export function showUser(user) {
  line.hidden = !user?.actor;
  update(line, user?.actor && [
    h('span', { title: user.actor }, 'User: ', bdi(user.actor)),
    user.canSignOut && h('button', { type: 'button', class: 'link' }, 'Sign out'),
  ]);
}

async function leave() {
  try {
    await signOut();
    // The next person at this machine must not see the cluster's data.
    location.reload();
  } catch (error) {
    toast('bad', 'The sign-out failed. You may still be signed in.', sentence(error.message));
  }
}

line.addEventListener('click', event => event.target.closest('button') && leave());
