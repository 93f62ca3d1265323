// The user's name in the header, and the button that signs out.

import { read, signOut } from './api.js';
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

/** Returns the user whose cookie the browser still sends, or null. A sign-out deletes only the cookie of the page's own path. */
async function findRemainingUser() {
  try {
    const user = await read('permissions');
    return user.canSignOut ? user : null;
  } catch (error) {
    if (error.status === 401) {
      return null;
    }
    throw error;
  }
}

async function confirmSignOut() {
  try {
    const user = await findRemainingUser();
    if (user) {
      toast('bad', 'You may still be signed in.', `This browser also has a sign-in as ${user.actor} from another address of this host, `
        + 'such as a proxy. Sign out there, or delete the cookies of this site.');
      return;
    }
    // The next person at this machine must not see the cluster's data.
    location.reload();
  } catch (error) {
    document.getElementById('main').hidden = true;
    toast('bad', 'The sign-out could not be confirmed. You may still be signed in.', `${sentence(error.message)} Reload this page to check.`);
  }
}

async function leave() {
  try {
    await signOut();
    await confirmSignOut();
  } catch (error) {
    toast('bad', 'The sign-out failed. You may still be signed in.', sentence(error.message));
  }
}

line.addEventListener('click', event => event.target.closest('button') && leave());
